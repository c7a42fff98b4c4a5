/* A program that is linked statically must not load the modules that /etc/nsswitch.conf names: they belong to the
   system's glibc, which is another one, or to none. Files and DNS it has in itself. */
#include <nss.h>
#include <sys/auxv.h>

__attribute__((constructor)) static void look_names_up_without_modules(void) {
    /* What is linked dynamically was started by an interpreter. */
    if (getauxval(AT_BASE) != 0) return;
    __nss_configure_lookup("hosts", "files dns");
    __nss_configure_lookup("passwd", "files");
    __nss_configure_lookup("group", "files");
}
