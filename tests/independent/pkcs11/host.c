/* A host for the PKCS#11 module, built with p11-kit's header, so that it shares no declaration with the module.
 * Usage: host MODULE conventions|fork|threads|unload KEY. KEY is the label of a P-256 key in the first slot. */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <p11-kit/pkcs11.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#define EXPECT(expected, call) expect(expected, call, #call, __LINE__)
#define OK(call) EXPECT(CKR_OK, call)
#define TRUE_THAT(condition) EXPECT(1, condition)

static CK_FUNCTION_LIST *p11;
static const char *label;
static CK_MECHANISM ecdsa = {CKM_ECDSA, NULL, 0}, sha256 = {CKM_SHA256, NULL, 0};

static void expect(CK_RV expected, CK_RV actual, const char *call, int line) {
    if (actual == expected) return;
    fprintf(stderr, "line %d: %s is 0x%lx, expected 0x%lx\n", line, call, actual, expected);
    _exit(1);
}

static CK_SESSION_HANDLE open_session(CK_SLOT_ID slot) {
    CK_SESSION_HANDLE session;
    OK(p11->C_OpenSession(slot, CKF_SERIAL_SESSION, NULL, NULL, &session));
    return session;
}

static CK_OBJECT_HANDLE find(CK_SESSION_HANDLE session, CK_OBJECT_CLASS class) {
    CK_ATTRIBUTE template[] = {{CKA_CLASS, &class, sizeof class}, {CKA_LABEL, (void *)label, strlen(label)}};
    CK_OBJECT_HANDLE found[2];
    CK_ULONG count;
    OK(p11->C_FindObjectsInit(session, template, 2));
    OK(p11->C_FindObjects(session, found, 2, &count));
    OK(p11->C_FindObjectsFinal(session));
    return count == 1 ? found[0] : CK_INVALID_HANDLE;
}

/* Each call signs other data, so an answer that was meant for another thread or process doesn't verify. */
static void sign_and_verify(CK_SESSION_HANDLE session) {
    CK_BYTE digest[32], signature[64];
    CK_ULONG length = sizeof signature;
    OK(p11->C_GenerateRandom(session, digest, sizeof digest));
    OK(p11->C_SignInit(session, &ecdsa, find(session, CKO_PRIVATE_KEY)));
    OK(p11->C_Sign(session, digest, sizeof digest, signature, &length));
    OK(p11->C_VerifyInit(session, &ecdsa, find(session, CKO_PUBLIC_KEY)));
    OK(p11->C_Verify(session, digest, sizeof digest, signature, length));
}

static CK_RV unused_lock(void *mutex) { (void)mutex; return CKR_GENERAL_ERROR; }
static CK_RV unused_create(void **mutex) { (void)mutex; return CKR_GENERAL_ERROR; }

static void check_initialization(void) {
    CK_INFO info;
    CK_C_INITIALIZE_ARGS some = {.LockMutex = unused_lock}, reserved = {.pReserved = &info};
    CK_C_INITIALIZE_ARGS all = {unused_create, unused_lock, unused_lock, unused_lock, 0, NULL};
    EXPECT(CKR_CRYPTOKI_NOT_INITIALIZED, p11->C_GetInfo(&info));
    EXPECT(CKR_CRYPTOKI_NOT_INITIALIZED, p11->C_SignInit(1, &ecdsa, 1));
    EXPECT(CKR_CRYPTOKI_NOT_INITIALIZED, p11->C_Finalize(NULL));
    EXPECT(CKR_ARGUMENTS_BAD, p11->C_Initialize(&some));
    EXPECT(CKR_ARGUMENTS_BAD, p11->C_Initialize(&reserved));
    EXPECT(CKR_CANT_LOCK, p11->C_Initialize(&all));
    all.flags = CKF_OS_LOCKING_OK;
    OK(p11->C_Initialize(&all));
    EXPECT(CKR_CRYPTOKI_ALREADY_INITIALIZED, p11->C_Initialize(NULL));
    EXPECT(CKR_ARGUMENTS_BAD, p11->C_Finalize(&info));
    OK(p11->C_GetInfo(&info));
    TRUE_THAT(info.cryptokiVersion.major == 2 && info.cryptokiVersion.minor == 40 && info.libraryVersion.major == 1);
    TRUE_THAT(memcmp(info.libraryDescription, "VaultGrid PKCS#11 module        ", 32) == 0);
    EXPECT(CKR_FUNCTION_NOT_SUPPORTED, p11->C_WaitForSlotEvent(0, NULL, NULL));
    EXPECT(CKR_FUNCTION_NOT_PARALLEL, p11->C_CancelFunction(1));
}

static void check_slots(void) {
    CK_SLOT_ID slots[3];
    CK_ULONG count = 2;
    CK_SLOT_INFO slot;
    CK_MECHANISM_INFO mechanism;
    struct { CK_TOKEN_INFO info; CK_ULONG guard; } token = {.guard = 7};
    EXPECT(CKR_BUFFER_TOO_SMALL, p11->C_GetSlotList(CK_TRUE, slots, &count));
    OK(p11->C_GetSlotList(CK_TRUE, slots, &count));
    TRUE_THAT(count == 3);
    EXPECT(CKR_SLOT_ID_INVALID, p11->C_GetSlotInfo(3, &slot));
    OK(p11->C_GetSlotInfo(slots[0], &slot));
    TRUE_THAT((slot.flags & CKF_TOKEN_PRESENT) && slot.firmwareVersion.major == 1);
    OK(p11->C_GetTokenInfo(slots[0], &token.info));
    TRUE_THAT(memcmp(token.info.label, "vaultgrid                       ", 32) == 0);
    TRUE_THAT(token.info.flags == (CKF_RNG | CKF_USER_PIN_INITIALIZED | CKF_TOKEN_INITIALIZED));
    TRUE_THAT(token.info.firmwareVersion.major == 1 && token.info.utcTime[15] == ' ' && token.guard == 7);
    OK(p11->C_GetMechanismInfo(slots[0], CKM_RSA_PKCS, &mechanism));
    TRUE_THAT(mechanism.flags == (CKF_HW | CKF_SIGN | CKF_VERIFY | CKF_ENCRYPT | CKF_DECRYPT));
    OK(p11->C_GetMechanismInfo(slots[0], CKM_ECDSA, &mechanism));
    TRUE_THAT(mechanism.flags == (CKF_HW | CKF_SIGN | CKF_VERIFY | CKF_EC_F_P | CKF_EC_NAMEDCURVE | CKF_EC_UNCOMPRESS));
    EXPECT(CKR_MECHANISM_INVALID, p11->C_GetMechanismInfo(slots[0], CKM_EDDSA, &mechanism));
}

static void check_sessions(void) {
    CK_SESSION_HANDLE first = open_session(0), second;
    CK_SESSION_INFO info;
    EXPECT(CKR_SESSION_PARALLEL_NOT_SUPPORTED, p11->C_OpenSession(0, 0, NULL, NULL, &second));
    EXPECT(CKR_USER_NOT_LOGGED_IN, p11->C_Logout(first));
    EXPECT(CKR_USER_TYPE_INVALID, p11->C_Login(first, CKU_SO, NULL, 0));
    OK(p11->C_Login(first, CKU_USER, NULL, 0));
    OK(p11->C_OpenSession(0, CKF_SERIAL_SESSION | CKF_RW_SESSION, NULL, NULL, &second));
    OK(p11->C_GetSessionInfo(second, &info));
    TRUE_THAT(info.state == CKS_RW_USER_FUNCTIONS);
    EXPECT(CKR_USER_ALREADY_LOGGED_IN, p11->C_Login(second, CKU_USER, NULL, 0));
    TRUE_THAT(find(first, CKO_PRIVATE_KEY) == find(second, CKO_PRIVATE_KEY));
    OK(p11->C_CloseAllSessions(0));
    EXPECT(CKR_SESSION_HANDLE_INVALID, p11->C_CloseSession(first));
    OK(p11->C_GetSessionInfo(open_session(0), &info));
    TRUE_THAT(info.state == CKS_RO_PUBLIC_SESSION);
}

static void check_objects(void) {
    CK_SESSION_HANDLE session = open_session(0);
    CK_OBJECT_HANDLE key = find(session, CKO_PRIVATE_KEY);
    CK_BYTE id[16], one[1];
    CK_ULONG count;
    CK_ATTRIBUTE mixed[] = {{CKA_MODULUS, NULL, 0}, {CKA_ID, id, sizeof id}, {CKA_LABEL, NULL, 0}};
    CK_ATTRIBUTE secret = {CKA_VALUE, NULL, 0}, cramped = {CKA_ID, one, sizeof one};
    EXPECT(CKR_ATTRIBUTE_TYPE_INVALID, p11->C_GetAttributeValue(session, key, mixed, 3));
    TRUE_THAT(mixed[0].ulValueLen == CK_UNAVAILABLE_INFORMATION && mixed[1].ulValueLen == 16 && mixed[2].ulValueLen == strlen(label));
    EXPECT(CKR_ATTRIBUTE_SENSITIVE, p11->C_GetAttributeValue(session, key, &secret, 1));
    EXPECT(CKR_BUFFER_TOO_SMALL, p11->C_GetAttributeValue(session, key, &cramped, 1));
    TRUE_THAT(cramped.ulValueLen == CK_UNAVAILABLE_INFORMATION);
    EXPECT(CKR_OBJECT_HANDLE_INVALID, p11->C_GetAttributeValue(open_session(1), key, mixed, 3));
    TRUE_THAT(find(session, CKO_VENDOR_DEFINED + 1) == CK_INVALID_HANDLE);
    EXPECT(CKR_OPERATION_NOT_INITIALIZED, p11->C_FindObjects(session, &key, 1, &count));
    OK(p11->C_FindObjectsInit(session, NULL, 0));
    EXPECT(CKR_OPERATION_ACTIVE, p11->C_FindObjectsInit(session, NULL, 0));
    EXPECT(CKR_FUNCTION_NOT_SUPPORTED, p11->C_DestroyObject(session, key));
}

static void check_operations(void) {
    static CK_BYTE data[64 * 1024 + 1];
    CK_SESSION_HANDLE session = open_session(0);
    CK_OBJECT_HANDLE key = find(session, CKO_PRIVATE_KEY), public_key = find(session, CKO_PUBLIC_KEY);
    CK_MECHANISM rsa = {CKM_RSA_PKCS, NULL, 0}, with_parameter = {CKM_ECDSA, data, 1};
    CK_BYTE signature[64];
    CK_ULONG length = 1;
    EXPECT(CKR_KEY_HANDLE_INVALID, p11->C_SignInit(session, &ecdsa, CK_INVALID_HANDLE));
    EXPECT(CKR_KEY_FUNCTION_NOT_PERMITTED, p11->C_SignInit(session, &ecdsa, public_key));
    EXPECT(CKR_KEY_TYPE_INCONSISTENT, p11->C_SignInit(session, &rsa, key));
    EXPECT(CKR_MECHANISM_INVALID, p11->C_SignInit(session, &sha256, key));
    EXPECT(CKR_MECHANISM_INVALID, p11->C_DecryptInit(session, &ecdsa, key));
    EXPECT(CKR_KEY_TYPE_INCONSISTENT, p11->C_DecryptInit(session, &rsa, key));
    EXPECT(CKR_MECHANISM_PARAM_INVALID, p11->C_SignInit(session, &with_parameter, key));

    /* Only a query for the length and a short buffer let an operation go on. */
    OK(p11->C_SignInit(session, &ecdsa, key));
    EXPECT(CKR_OPERATION_ACTIVE, p11->C_SignInit(session, &ecdsa, key));
    EXPECT(CKR_BUFFER_TOO_SMALL, p11->C_Sign(session, data, 32, signature, &length));
    OK(p11->C_Sign(session, data, 32, NULL, &length));
    TRUE_THAT(length == 64);
    EXPECT(CKR_DATA_LEN_RANGE, p11->C_Sign(session, data, sizeof data, signature, &length));
    EXPECT(CKR_OPERATION_NOT_INITIALIZED, p11->C_Sign(session, data, 32, signature, &length));

    OK(p11->C_SignInit(session, &ecdsa, key));
    OK(p11->C_SignInit(session, NULL, key));
    EXPECT(CKR_OPERATION_NOT_INITIALIZED, p11->C_SignUpdate(session, data, 1));
    OK(p11->C_SignInit(session, &ecdsa, key));
    OK(p11->C_SignUpdate(session, data, 1));
    EXPECT(CKR_OPERATION_ACTIVE, p11->C_Sign(session, data, 32, signature, &length));
    OK(p11->C_SignInit(session, &ecdsa, key));
    EXPECT(CKR_ARGUMENTS_BAD, p11->C_Sign(session, NULL, 32, signature, &length));
    OK(p11->C_VerifyInit(session, &ecdsa, public_key));
    EXPECT(CKR_SIGNATURE_LEN_RANGE, p11->C_Verify(session, data, 32, signature, 63));
    EXPECT(CKR_RANDOM_SEED_NOT_SUPPORTED, p11->C_SeedRandom(session, data, 1));
    sign_and_verify(session);
}

enum { THREADS = 4, CHILDREN = 40 };
static pthread_barrier_t started;
static atomic_int is_done;

/* The first thread mostly waits for the agent. The others mostly hold the module's lock. */
static void *keep_busy(void *is_signer) {
    CK_SESSION_HANDLE session = open_session(0);
    pthread_barrier_wait(&started);
    while (!is_done) {
        if (is_signer) sign_and_verify(session);
        else TRUE_THAT(find(session, CKO_PRIVATE_KEY) != CK_INVALID_HANDLE);
    }
    return NULL;
}

static void *sign_once(void *unused) {
    sign_and_verify(open_session(0));
    return unused;
}

static void run_child(int number, CK_SESSION_HANDLE inherited) {
    pthread_t thread;
    alarm(120);
    if (number % 2) {
        sign_and_verify(inherited);
    } else {
        /* As a worker of nginx does. */
        clearenv();
        OK(p11->C_Initialize(NULL));
        EXPECT(CKR_SESSION_HANDLE_INVALID, p11->C_CloseSession(inherited));
        OK(pthread_create(&thread, NULL, sign_once, NULL));
        OK(pthread_join(thread, NULL));
    }
    OK(p11->C_Finalize(NULL));
    _exit(0);
}

static void check_fork(void) {
    pthread_t threads[THREADS];
    int status;
    OK(p11->C_Initialize(NULL));
    CK_SESSION_HANDLE session = open_session(0);
    pthread_barrier_init(&started, NULL, THREADS + 1);
    for (int i = 0; i < THREADS; i++) OK(pthread_create(&threads[i], NULL, keep_busy, i == 0 ? &started : NULL));
    pthread_barrier_wait(&started);
    for (int i = 0; i < CHILDREN; i++) {
        if (fork() == 0) run_child(i, session);
    }
    is_done = 1;
    for (int i = 0; i < THREADS; i++) OK(pthread_join(threads[i], NULL));
    for (int i = 0; i < CHILDREN; i++) {
        TRUE_THAT(wait(&status) > 0);
        EXPECT(0, status);
    }
}

enum { SHORT_THREADS = 3000 };

/* Hashing keeps a thread in managed code, outside the module's lock. */
static void *keep_hashing(void *unused) {
    static CK_BYTE data[1024 * 1024];
    CK_SESSION_HANDLE session = open_session(0);
    OK(p11->C_DigestInit(session, &sha256));
    pthread_barrier_wait(&started);
    while (!is_done) OK(p11->C_DigestUpdate(session, data, sizeof data));
    return unused;
}

static void *draw_once(void *session) {
    CK_BYTE byte;
    OK(p11->C_GenerateRandom(*(CK_SESSION_HANDLE *)session, &byte, 1));
    return NULL;
}

/* If each thread took some of the managed heap, a child would come to collect it, and wait for its parent's threads for ever. */
static void check_threads(void) {
    pthread_t hashing, thread;
    int status;
    OK(p11->C_Initialize(NULL));
    CK_SESSION_HANDLE session = open_session(0);
    pthread_barrier_init(&started, NULL, 2);
    OK(pthread_create(&hashing, NULL, keep_hashing, NULL));
    pthread_barrier_wait(&started);
    usleep(100 * 1000);
    if (fork() == 0) {
        alarm(120);
        for (int i = 0; i < SHORT_THREADS; i++) {
            OK(pthread_create(&thread, NULL, draw_once, &session));
            OK(pthread_join(thread, NULL));
        }
        _exit(0);
    }
    is_done = 1;
    OK(pthread_join(hashing, NULL));
    TRUE_THAT(wait(&status) > 0);
    EXPECT(0, status);
}

static void *sign_and_outlive(void *unused) {
    sign_once(NULL);
    pthread_barrier_wait(&started);
    pthread_barrier_wait(&started);
    return unused;
}

/* A thread that has called the module runs code of it when it ends. */
static void check_unload(void *module) {
    pthread_t thread;
    OK(p11->C_Initialize(NULL));
    pthread_barrier_init(&started, NULL, 2);
    OK(pthread_create(&thread, NULL, sign_and_outlive, NULL));
    pthread_barrier_wait(&started);
    OK(p11->C_Finalize(NULL));
    OK(dlclose(module));
    pthread_barrier_wait(&started);
    OK(pthread_join(thread, NULL));
}

int main(int count, char **arguments) {
    TRUE_THAT(count == 4);
    void *module = dlopen(arguments[1], RTLD_NOW);
    TRUE_THAT(module != NULL);
    OK(((CK_C_GetFunctionList)dlsym(module, "C_GetFunctionList"))(&p11));
    label = arguments[3];

    if (strcmp(arguments[2], "fork") == 0) {
        check_fork();
    } else if (strcmp(arguments[2], "threads") == 0) {
        check_threads();
    } else if (strcmp(arguments[2], "unload") == 0) {
        check_unload(module);
    } else {
        check_initialization();
        check_slots();
        check_sessions();
        check_objects();
        check_operations();
    }
    TRUE_THAT(dlopen("libcrypto.so.3", RTLD_NOW | RTLD_NOLOAD) == NULL);
    puts("passed");
    return 0;
}
