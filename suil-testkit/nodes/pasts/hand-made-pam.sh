# The PAM stack was edited by hand, so pam-auth-update leaves it alone.
# shellcheck shell=sh
cp /etc/pam.d/common-auth /etc/pam.d/common-auth.orig
sed -i '/^auth.*pam_unix/i auth optional pam_faildelay.so delay=1000' /etc/pam.d/common-auth
