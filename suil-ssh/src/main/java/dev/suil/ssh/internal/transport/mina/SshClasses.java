package dev.suil.ssh.internal.transport.mina;

/** Loads MINA and the JDK's security providers. That takes longer than a login, so it starts while suil still reads its data. */
public final class SshClasses {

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
    public static synchronized void load() {
        readMina();
        JdkKeys.register();
    }

    /** Lets suil on the module path use MINA: on the class path, where build tools put it, or as {@code sshd-osgi}. */
    public static void readMina() {
        Module own = SshClasses.class.getModule();
        own.addReads(ClassLoader.getSystemClassLoader().getUnnamedModule());
        if (own.isNamed()) {
            own.getLayer().findModule("org.apache.sshd.osgi").ifPresent(own::addReads);
        }
    }
}
