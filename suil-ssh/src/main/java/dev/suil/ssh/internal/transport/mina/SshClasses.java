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
        readClassPath();
        JdkKeys.register();
    }

    /** Lets suil on the module path use MINA on the class path, where build tools put it. */
    public static void readClassPath() {
        SshClasses.class.getModule().addReads(ClassLoader.getSystemClassLoader().getUnnamedModule());
    }
}
