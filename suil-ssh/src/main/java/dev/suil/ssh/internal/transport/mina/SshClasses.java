package dev.suil.ssh.internal.transport.mina;

import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.crypto.Cipher;
import javax.crypto.KeyAgreement;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** Loads what a login needs. That takes longer than the login, so it starts while suil still reads its data. */
public final class SshClasses {

    private static final AtomicBoolean CIPHERS_LOADED = new AtomicBoolean();

    private SshClasses() {}

    /** Starts loading on another thread. It opens no connection. */
    public static void loadInBackground() {
        Thread thread = new Thread("suil-ssh-classes") {
            @Override
            public void run() {
                load();
            }
        };
        thread.setDaemon(true);
        thread.start();
    }

    /** Call this before any other use of MINA. Two threads that initialize its classes at once could block each other. */
    static synchronized void load() {
        JdkKeys.register();
        if (!CIPHERS_LOADED.getAndSet(true)) {
            loadCiphers();
        }
    }

    /** Uses the algorithms of a usual login once, because the JDK takes longer to load them than to run them. */
    private static void loadCiphers() {
        try {
            KeyPair keys = KeyPairGenerator.getInstance("X25519").generateKeyPair();
            KeyAgreement agreement = KeyAgreement.getInstance("X25519");
            agreement.init(keys.getPrivate());
            agreement.doPhase(keys.getPublic(), true);
            Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
            cipher.init(
                    Cipher.ENCRYPT_MODE,
                    new SecretKeySpec(agreement.generateSecret(), 0, 16, "AES"),
                    new GCMParameterSpec(128, new byte[12]));
            Signature signature = Signature.getInstance("Ed25519");
            signature.initSign(
                    KeyPairGenerator.getInstance("Ed25519").generateKeyPair().getPrivate());
            signature.update(cipher.doFinal(new byte[16]));
            signature.sign();
        } catch (GeneralSecurityException e) {
            // The login reports an algorithm that is missing, if it needs it.
        }
    }
}
