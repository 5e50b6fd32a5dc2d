"""A custody backend on `vaultgrid agent --wallet`, with Python's standard library alone. See docs/more/agent.md.

backend.py AGENT ACCOUNT  address CUSTOMER | sweep | pay ID PAYEE AMOUNT | withdraw ID PAYEE AMOUNT | listen PORT
"""
import base64, hmac, http.client, http.server, json, pathlib, ssl, sys, time

agent, account, command, *arguments = sys.argv[1:]
wallet = f"/v1/wallet/accounts/{account}"

def post(path, body):
    token = pathlib.Path("token").read_text().strip()
    connection = http.client.HTTPConnection(agent)
    connection.request("POST", path, json.dumps(body), {"Authorization": f"Bearer {token}", "Content-Type": "application/json"})
    answer = connection.getresponse()
    if pause := answer.getheader("Retry-After"):
        time.sleep(int(pause))
        return post(path, body)
    return json.load(answer) if answer.status == 200 else sys.exit(answer.read().decode())

def address(customer):
    print(post(f"{wallet}/addresses", {"references": [customer]})["items"][0]["address"])

def sweep():
    for moved in post(f"{wallet}/sweeps", {})["items"]:
        print(moved["state"], moved["amount"], moved["asset"])

def pay(name, payee, amount, way="callerSigns"):  # Without people, as far as the key's rules allow.
    payment = post(f"{wallet}/payments", {"id": name, "to": payee, "amount": amount, way: True})
    print(payment.get("hash") or payment["state"] == "unsigned" and payment.get("requestId") or payment["state"])

def withdraw(name, payee, amount):  # A customer is in no address book, so administrators approve.
    pay(name, payee, amount, way="unlisted")

class Receiver(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"]))
        name, sent, signatures = (self.headers.get(f"webhook-{part}", "0") for part in ("id", "timestamp", "signature"))
        expected = b"v1," + base64.b64encode(hmac.digest(self.server.key, f"{name}.{sent}.".encode() + body, "sha256"))
        is_true = any(hmac.compare_digest(expected, one) for one in signatures.encode().split()) and abs(time.time() - int(sent)) < 300
        if is_true:  # Book it here, once for each name: an event can come twice.
            event = json.loads(body)
            moved = event["data"].get("deposit") or event["data"].get("payment") or {}
            print(event["type"], moved.get("reference") or moved.get("id"), moved.get("amount"), flush=True)
        self.send_response(204 if is_true else 400)
        self.end_headers()

def listen(port):
    server, tls = http.server.HTTPServer(("127.0.0.1", int(port)), Receiver), ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain("receiver.pem", "receiver.key")
    server.socket = tls.wrap_socket(server.socket, server_side=True)
    hook = {"name": account, "account": account, "url": f"https://127.0.0.1:{port}/", "types": ["deposit.final", "payment.final"]}
    if not (secret := pathlib.Path(f"{account}.secret")).exists() or not secret.read_text():
        secret.touch(0o600)
        secret.write_text(post("/v1/webhooks", hook)["secret"])
    server.key = base64.b64decode(secret.read_text().removeprefix("whsec_"))
    print("listening", flush=True)
    server.serve_forever()

{"address": address, "sweep": sweep, "pay": pay, "withdraw": withdraw, "listen": listen}[command](*arguments)
