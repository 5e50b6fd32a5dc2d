// Verifies deliveries with the reference library of Standard Webhooks, and prints each event's type or "refused".
// stdin: [{ secret, id, timestamp, signature, body (Base64) }]
import { readFileSync } from "node:fs";
import { Webhook, WebhookVerificationError } from "standardwebhooks";

for (const { secret, id, timestamp, signature, body } of JSON.parse(readFileSync(0, "utf8"))) {
  const headers = { "webhook-id": id, "webhook-timestamp": timestamp, "webhook-signature": signature };
  try {
    console.log(new Webhook(secret).verify(Buffer.from(body, "base64").toString(), headers).type);
  } catch (error) {
    if (!(error instanceof WebhookVerificationError)) throw error;
    console.log("refused");
  }
}
