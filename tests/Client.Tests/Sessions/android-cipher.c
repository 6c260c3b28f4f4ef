// Wraps .NET's OpenSSL shim with the rules of AES-GCM on Android, and damages some of what is decrypted.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define REAL(name) ((__typeof__(&name))dlsym(RTLD_NEXT, #name))
enum { NONCE_BYTES = 12, ENCRYPT = 1, CONTEXTS_MAX = 64 };

static struct { void *context; unsigned char nonce[NONCE_BYTES]; } encrypted[CONTEXTS_MAX];
static int tags;

// .NET's Android shim aborts the process on a null input, even if its length is 0.
int CryptoNative_EvpCipherUpdate(void *context, unsigned char *output, int *written, unsigned char *input, int length)
{
    if (!input)
        abort();
    return REAL(CryptoNative_EvpCipherUpdate)(context, output, written, input, length);
}

// Conscrypt refuses to encrypt twice in a row with one key and nonce.
int CryptoNative_EvpCipherSetKeyAndIV(void *context, unsigned char *key, unsigned char *nonce, int direction)
{
    int slot = 0;
    while (slot < CONTEXTS_MAX - 1 && encrypted[slot].context && encrypted[slot].context != context)
        slot++;

    if (nonce && direction == ENCRYPT) {
        if (encrypted[slot].context == context && !memcmp(encrypted[slot].nonce, nonce, NONCE_BYTES))
            return 0;
        encrypted[slot].context = context;
        memcpy(encrypted[slot].nonce, nonce, NONCE_BYTES);
    }
    return REAL(CryptoNative_EvpCipherSetKeyAndIV)(context, key, nonce, direction);
}

// Android reports some wrong tags as a plain CryptographicException.
int CryptoNative_EvpCipherSetGcmTag(void *context, unsigned char *tag, int length)
{
    tags++;
    if (tags == 10) {
        fputs("Damaged a tag.\n", stderr);
        tag[0] ^= 1;
    } else if (tags == 20) {
        fputs("Failed without naming the tag.\n", stderr);
        return 0;
    }
    return REAL(CryptoNative_EvpCipherSetGcmTag)(context, tag, length);
}
