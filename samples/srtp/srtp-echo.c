// Carries RTP over UDP on the loopback, protected by libsrtp2 with the keys that two DPK modules agreed on (docs/more/dpk.md).
//   srtp-echo PORT        sends each packet's payload back
//   srtp-echo PORT TEXT   sends the text, and prints the answer
// Standard input holds srtpSend and srtpReceive, decoded: 30 bytes each.
#include <arpa/inet.h>
#include <err.h>
#include <srtp2/srtp.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { RTP_HEADER = 12, MAX_PACKET = 1200, DYNAMIC_PAYLOAD_TYPE = 96, ANSWER_SECONDS = 60 };

static srtp_t sending, receiving;
static int udp;
static struct sockaddr_in peer;
static _Alignas(uint32_t) unsigned char packet[MAX_PACKET + SRTP_MAX_TRAILER_LEN];

// DPK's 16-byte master key and 14-byte salt are those of the profile AES_CM_128_HMAC_SHA1_80.
static srtp_t read_session(srtp_ssrc_type_t direction) {
  unsigned char master[SRTP_AES_ICM_128_KEY_LEN_WSALT];
  if (fread(master, sizeof master, 1, stdin) != 1) errx(2, "expected two keys of %zu bytes on standard input", sizeof master);
  srtp_policy_t policy = {.ssrc.type = direction, .key = master};
  srtp_crypto_policy_set_aes_cm_128_hmac_sha1_80(&policy.rtp);
  srtp_crypto_policy_set_aes_cm_128_hmac_sha1_80(&policy.rtcp);
  srtp_t session;
  if (srtp_create(&session, &policy) != srtp_err_status_ok) errx(1, "libsrtp2 refuses the key");
  explicit_bzero(master, sizeof master);
  return session;
}

// Sends the payload that is in the packet. A key must never meet the same source and sequence number twice, so each run draws its source.
static void send_payload(int length) {
  static uint32_t source;
  static uint16_t sequence;
  if (source == 0 && getentropy(&source, sizeof source) != 0) err(1, "getentropy");
  uint32_t header[] = {htonl(2u << 30 | DYNAMIC_PAYLOAD_TYPE << 16 | sequence++), 0, source};
  memcpy(packet, header, RTP_HEADER);
  length += RTP_HEADER;
  if (srtp_protect(sending, packet, &length) != srtp_err_status_ok) errx(1, "libsrtp2 can't protect the packet");
  if (sendto(udp, packet, length, 0, (struct sockaddr *)&peer, sizeof peer) < 0) err(1, "sendto");
}

// Waits for an authentic packet, and returns its payload's length.
static int receive_payload(void) {
  for (;;) {
    socklen_t size = sizeof peer;
    int length = recvfrom(udp, packet, MAX_PACKET, 0, (struct sockaddr *)&peer, &size);
    if (length < 0) err(1, "no answer");
    if (srtp_unprotect(receiving, packet, &length) == srtp_err_status_ok) return length - RTP_HEADER;
    warnx("dropped a packet that is forged or replayed");
  }
}

int main(int argc, char **argv) {
  if (argc < 2 || argc > 3) errx(2, "usage: srtp-echo PORT [TEXT] < keys");
  setvbuf(stdin, NULL, _IONBF, 0);
  if (srtp_init() != srtp_err_status_ok) errx(1, "libsrtp2 doesn't start");
  sending = read_session(ssrc_any_outbound);
  receiving = read_session(ssrc_any_inbound);
  peer = (struct sockaddr_in){.sin_family = AF_INET, .sin_port = htons(atoi(argv[1])), .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
  if ((udp = socket(AF_INET, SOCK_DGRAM, 0)) < 0) err(1, "socket");

  if (argc == 2) {
    if (bind(udp, (struct sockaddr *)&peer, sizeof peer) != 0) err(1, "port %s", argv[1]);
    warnx("listening");
    for (;;) send_payload(receive_payload());
  }

  int length = strlen(argv[2]);
  if (length > MAX_PACKET / 2) errx(2, "the text has more than %d bytes", MAX_PACKET / 2);
  setsockopt(udp, SOL_SOCKET, SO_RCVTIMEO, &(struct timeval){.tv_sec = ANSWER_SECONDS}, sizeof(struct timeval));
  memcpy(packet + RTP_HEADER, argv[2], length);
  send_payload(length);
  length = receive_payload();
  printf("echo: %.*s\n", length, packet + RTP_HEADER);
}
