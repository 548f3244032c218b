// libcurl brings thirty libraries, and loading them takes longer than all else that a small command
// does. So nothing is linked against it: the first client loads it, and each function here passes its
// call on. They are weak, because a program that has libcurl inside takes the real ones. They are
// hidden, because libcurl would call them otherwise.

#define CURL_DISABLE_TYPECHECK
#include "web.h"
#include <dlfcn.h>
#include <stdarg.h>
#include <stdio.h>

#define OURS __attribute__((weak, visibility("hidden")))

static void *library;
static char trouble[512];

const char *matriarch_curl_trouble(void) { return trouble[0] ? trouble : 0; }

/// libcurl's own function of that name, looked up once.
#define REAL(name)                                                                          \
    ({                                                                                      \
        static _Atomic(__typeof__(&name)) real;                                             \
        if (!real) real = (__typeof__(&name))dlsym(library, #name);                         \
        real;                                                                               \
    })

OURS CURLcode curl_global_init(long flags) {
    library = dlopen("libcurl.so.4", RTLD_LAZY | RTLD_LOCAL);
    // The newest function that we call.
    if (library && dlsym(library, "curl_multi_wakeup")) return REAL(curl_global_init)(flags);
    snprintf(trouble, sizeof trouble,
             "libcurl 7.68 or later is missing. Install the package libcurl4 (Debian, Ubuntu) or "
             "libcurl. %s",
             dlerror());
    return CURLE_FAILED_INIT;
}

OURS CURL *curl_easy_init(void) { return REAL(curl_easy_init)(); }
OURS void curl_easy_cleanup(CURL *easy) { REAL(curl_easy_cleanup)(easy); }
OURS const char *curl_easy_strerror(CURLcode code) { return REAL(curl_easy_strerror)(code); }
OURS curl_version_info_data *curl_version_info(CURLversion age) { return REAL(curl_version_info)(age); }
OURS time_t curl_getdate(const char *text, const time_t *unused) {
    return REAL(curl_getdate)(text, unused);
}

// curl takes a long, a pointer or a curl_off_t, and each travels as a pointer does.
_Static_assert(sizeof(long) == sizeof(void *) && sizeof(curl_off_t) == sizeof(void *),
               "these values cannot be passed on as pointers");
OURS CURLcode(curl_easy_setopt)(CURL *easy, CURLoption option, ...) {
    va_list values;
    va_start(values, option);
    void *value = va_arg(values, void *);
    va_end(values);
    return REAL(curl_easy_setopt)(easy, option, value);
}
OURS CURLcode(curl_easy_getinfo)(CURL *easy, CURLINFO info, ...) {
    va_list values;
    va_start(values, info);
    void *value = va_arg(values, void *);
    va_end(values);
    return REAL(curl_easy_getinfo)(easy, info, value);
}

OURS struct curl_slist *curl_slist_append(struct curl_slist *list, const char *text) {
    return REAL(curl_slist_append)(list, text);
}
OURS void curl_slist_free_all(struct curl_slist *list) { REAL(curl_slist_free_all)(list); }

OURS CURLM *curl_multi_init(void) { return REAL(curl_multi_init)(); }
OURS CURLMcode curl_multi_cleanup(CURLM *multi) { return REAL(curl_multi_cleanup)(multi); }
OURS CURLMcode curl_multi_add_handle(CURLM *multi, CURL *easy) {
    return REAL(curl_multi_add_handle)(multi, easy);
}
OURS CURLMcode curl_multi_remove_handle(CURLM *multi, CURL *easy) {
    return REAL(curl_multi_remove_handle)(multi, easy);
}
OURS CURLMcode curl_multi_perform(CURLM *multi, int *running) {
    return REAL(curl_multi_perform)(multi, running);
}
OURS CURLMcode curl_multi_poll(CURLM *multi, struct curl_waitfd others[], unsigned count, int limit,
                               int *ready) {
    return REAL(curl_multi_poll)(multi, others, count, limit, ready);
}
OURS CURLMcode curl_multi_wakeup(CURLM *multi) { return REAL(curl_multi_wakeup)(multi); }
OURS CURLMsg *curl_multi_info_read(CURLM *multi, int *left) {
    return REAL(curl_multi_info_read)(multi, left);
}
OURS const char *curl_multi_strerror(CURLMcode code) { return REAL(curl_multi_strerror)(code); }
