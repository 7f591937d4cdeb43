/* SPDX-License-Identifier: Apache-2.0
   Signing and an ordinary handover, for two heights (docs/design/signed.md).

   The first list has the keys 0 to 3, and the second 0, 2, 3 and 4. Key 0, the proposer, is dishonest: it has voted for everything.
   At height 1, the values 0 and 1 are two blocks, and 2 is block 0 with the second list. Height 2 has two values for each of these.
   Votes are never lost, and a signer may learn any certificate at any time, or never. That covers every delay and partition.

   spin -run signing.pml finds no fork. With -DLESS=1 (a smaller quorum) or -DNO_SYNC (a vote leaves before it is stored) it finds one. */
#ifndef LESS
#define LESS 0
#endif
#define QUORUM (3 - LESS)
#define HANDOVER 2
#define NONE 9
#define child(parent, choice) (3 + 2 * (parent) + (choice))
#define has(value, key) ((votes[value] >> (key)) & 1)
#define is_certified(value) (1 + has(value, 1) + has(value, 2) + has(value, 3) + has(value, 4) >= QUORUM)

byte votes[9]; /* the honest keys that have sent a vote for a value */

active [4] proctype signer() {
    byte key = _pid + 1;
    byte tip = NONE;         /* the certified value of height 1 that it has */
    byte vote = NONE;        /* its last vote, in memory */
    byte stored = NONE;      /* and on its disk */
    byte pick;
end:
    do
    :: atomic { tip == NONE && vote == NONE && key != 4 -> select(vote : 0 .. 2) }
    :: atomic { tip == NONE ->
           select(pick : 0 .. 2);
           if
           :: is_certified(pick) -> tip = pick
           :: else
           fi;
           pick = 0 }
    :: atomic { tip != NONE && (vote == NONE || vote < 3) && key != (tip == HANDOVER -> 1 : 4) ->
           if
           :: vote = child(tip, 0)
           :: vote = child(tip, 1)
           fi }
    :: stored = vote
#ifdef NO_SYNC
    :: atomic { vote != NONE ->
#else
    :: atomic { vote != NONE && vote == stored ->
#endif
           votes[vote] = votes[vote] | 1 << key;
           assert(is_certified(0) + is_certified(1) + is_certified(2) <= 1);
           assert(is_certified(3) + is_certified(4) + is_certified(5) + is_certified(6) + is_certified(7) + is_certified(8) <= 1) }
    :: atomic { vote = stored; tip = NONE } /* a crash, which may also lose blocks */
    od
}
