// node cast-send.mjs case.json: one `cast send` against the agent, which reads its nonce by itself.
import { readFileSync } from "node:fs";
import { dirname } from "node:path";
import { foundry } from "./foundry.mjs";

const { url, token, account, payee, value } = JSON.parse(readFileSync(process.argv[2], "utf8"));
foundry("cast", ["send", "--from", account, payee, "--value", value], { url, token, folder: dirname(process.argv[2]) });
