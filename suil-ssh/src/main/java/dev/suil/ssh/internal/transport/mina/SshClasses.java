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
        // Build tools put MINA on the class path, also if suil is on the module path.
        SshClasses.class.getModule().addReads(ClassLoader.getSystemClassLoader().getUnnamedModule());
        JdkKeys.register();
    }
}
