/* SPDX-License-Identifier: Apache-2.0
   The rounds of one height, and its seal (docs/design/signed.md, "Rounds"). signing.pml goes on from the seal.

   Four keys choose one of two blocks. Key 0 is dishonest: it has voted for everything. So has every proposer, so a signer may be
   offered any block in any round. A signer may enter a later round at any time, which covers all wishes and timeouts. Votes are never
   lost, and a signer may learn any quorum at any time, or never; that covers every delay and partition. A vote and its write are one
   step, so a crash changes nothing, except for a lock that is not stored.

   spin -run rounds.pml finds neither two decided blocks nor a fork. With -DLESS=1 (a smaller quorum), -DNO_LOCK, -DLOCK_NOT_STORED or
   -DLATE_COMMIT (a signer commits in a round that she has left) it finds two decisions. With -DONLY_FORKS it looks for forks alone: a
   smaller quorum has one, and the other faults have none, because of the seal. */
#ifndef LESS
#define LESS 0
#endif
#define QUORUM (3 - LESS)
#define ROUNDS 3
#define NONE 9
#define at(round, block) (2 * (round) + (block))
#define is_quorum(keys) (1 + ((keys) & 1) + ((keys) >> 1 & 1) + ((keys) >> 2 & 1) >= QUORUM)
#define prepared_from(first, block) ((first <= 0 && is_quorum(prepares[at(0, block)])) || \
    (first <= 1 && is_quorum(prepares[at(1, block)])) || is_quorum(prepares[at(2, block)]))
#define is_decided(block) (is_quorum(commits[at(0, block)]) || is_quorum(commits[at(1, block)]) || is_quorum(commits[at(2, block)]))
#ifdef NO_LOCK
#define lock_allows(block) true
#else
#define lock_allows(block) (lock == NONE || prepared_from(lock, block))
#endif

/* The honest keys that have voted, one bit each. */
byte prepares[2 * ROUNDS];
byte commits[2 * ROUNDS];
byte seals[2];

#define has_voted(votes, round) ((votes[at(round, 0)] | votes[at(round, 1)]) >> _pid & 1)

inline commit(in, block) {
    commits[at(in, block)] = commits[at(in, block)] | 1 << _pid;
    lock = (lock != NONE && lock > in -> lock : in);
#ifndef ONLY_FORKS
    assert(!(is_decided(0) && is_decided(1)))
#endif
}

#define may_prepare(block) (!has_voted(prepares, round) && !has_voted(commits, round) && lock_allows(block))
#define may_commit(in, block) (!has_voted(commits, in) && is_quorum(prepares[at(in, block)]))
#define may_seal(block) (!((seals[0] | seals[1]) >> _pid & 1) && is_decided(block))

active [3] proctype signer() {
    byte round = 0;
    byte lock = NONE; /* the round of her highest commit */
end:
    do
    :: atomic { round + 1 < ROUNDS -> round++ }
    :: atomic { may_prepare(0) -> prepares[at(round, 0)] = prepares[at(round, 0)] | 1 << _pid }
    :: atomic { may_prepare(1) -> prepares[at(round, 1)] = prepares[at(round, 1)] | 1 << _pid }
    :: atomic { may_commit(round, 0) -> commit(round, 0) }
    :: atomic { may_commit(round, 1) -> commit(round, 1) }
#ifdef LATE_COMMIT
    :: atomic { may_commit(0, 0) -> commit(0, 0) }
#endif
#ifdef LOCK_NOT_STORED
    :: lock = NONE
#endif
    :: atomic { may_seal(0) -> seals[0] = seals[0] | 1 << _pid; assert(!(is_quorum(seals[0]) && is_quorum(seals[1]))) }
    :: atomic { may_seal(1) -> seals[1] = seals[1] | 1 << _pid; assert(!(is_quorum(seals[0]) && is_quorum(seals[1]))) }
    od
}
