// SPDX-License-Identifier: Apache-2.0
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.interfaces.EdECPrivateKey;
import java.security.spec.EdECPoint;
import java.security.spec.EdECPrivateKeySpec;
import java.security.spec.EdECPublicKeySpec;
import java.security.spec.NamedParameterSpec;
import java.util.Arrays;

/** The JDK's Ed25519 signatures (RFC 8032), with keys as plain bytes. You need publicKey, sign and verify. */
final class Ed25519 {
    private static final String NAME = "Ed25519";
    private static final BigInteger PRIME = BigInteger.TWO.pow(255).subtract(BigInteger.valueOf(19));

    private Ed25519() {}

    /** Returns the 32 bytes of the public key that belongs to a private key of 32 bytes. */
    static byte[] publicKey(byte[] privateKey) {
        // The JDK derives a public key only for a new pair, so it gets the private key in place of random bytes.
        SecureRandom fixed = new SecureRandom() {
            @Override
            public void nextBytes(byte[] bytes) {
                System.arraycopy(privateKey, 0, bytes, 0, bytes.length);
            }
        };
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance(NAME);
            generator.initialize(NamedParameterSpec.ED25519, fixed);
            KeyPair pair = generator.generateKeyPair();
            if (!Arrays.equals(((EdECPrivateKey) pair.getPrivate()).getBytes().orElseThrow(), privateKey)) {
                throw new GeneralSecurityException("the JDK has used another private key");
            }
            byte[] der = pair.getPublic().getEncoded();
            return Arrays.copyOfRange(der, der.length - 32, der.length);
        } catch (GeneralSecurityException cause) {
            throw new IllegalStateException("cannot derive the public key", cause);
        }
    }

    /** Returns the signature of the message: 64 bytes. */
    static byte[] sign(byte[] privateKey, byte[] message) {
        try {
            Signature signer = Signature.getInstance(NAME);
            var key = new EdECPrivateKeySpec(NamedParameterSpec.ED25519, privateKey);
            signer.initSign(KeyFactory.getInstance(NAME).generatePrivate(key));
            signer.update(message);
            return signer.sign();
        } catch (GeneralSecurityException cause) {
            throw new IllegalStateException("cannot sign", cause);
        }
    }

    /** Returns whether the holder of this public key has signed the message. All arguments may be any bytes. */
    static boolean verify(byte[] publicKey, byte[] message, byte[] signature) {
        if (publicKey.length != 32 || signature.length != 64) return false;
        if (hasSmallOrder(point(publicKey)) || hasSmallOrder(point(signature))) return false;
        try {
            Signature verifier = Signature.getInstance(NAME);
            var key = new EdECPublicKeySpec(NamedParameterSpec.ED25519, point(publicKey));
            verifier.initVerify(KeyFactory.getInstance(NAME).generatePublic(key));
            verifier.update(message);
            return verifier.verify(signature);
        } catch (GeneralSecurityException malformed) {
            return false;
        }
    }

    /** Reads the point of the curve that the first 32 bytes encode. */
    private static EdECPoint point(byte[] bytes) {
        BigInteger number = Plumbing.decodeNumber(Arrays.copyOf(bytes, 32));
        return new EdECPoint(number.testBit(255), number.clearBit(255));
    }

    /**
     * Returns whether the point's order divides 8. Anybody can sign for such a key, so Bezant refuses it; the JDK does not.
     * The orders 1, 2 and 4 have y^3 = y. Order 8 has x^2 = -y^2, which on the curve means 121665 (y^2 - 1)^2 = 2 y^2 - 1.
     */
    private static boolean hasSmallOrder(EdECPoint point) {
        BigInteger y = point.getY();
        BigInteger below = y.pow(2).subtract(BigInteger.ONE);
        BigInteger eighth = below.pow(2).multiply(BigInteger.valueOf(121665)).subtract(y.pow(2).add(below));
        return y.multiply(below).multiply(eighth).mod(PRIME).signum() == 0;
    }
}
