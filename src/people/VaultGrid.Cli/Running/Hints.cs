using VaultGrid.Client;

namespace VaultGrid.Cli.Running;

/// <summary>What a person can do about a refusal, by its reason or else its code.</summary>
internal static class Hints
{
    public static string? For(string code) => RefusalCodes.TryParse(code, out var known) ? For(known) : null;

    public static string? For(Problem problem) => problem.ToRefusal() is { } refusal ? For(refusal) : null;

    public static string? For(Refusal refusal)
    {
        // When a relay refuses a certificate, the way out depends on what is wrong with the certificate.
        if (refusal.Reason?.Cause is { } name && RefusalCodes.TryParse(name, out var cause))
            refusal = new Refusal(cause, refusal.Detail);

        var byCode = For(refusal.Code);
        if (refusal.Code == RefusalCode.CertificateRevoked)
            return $"{byCode}; if a CA was replaced, the key stays, and its new certificate comes from 'vaultgrid ca rotate --out' or 'vaultgrid ca renew'";
        if (refusal.IsFromHomeSite)
            return $"--grid with another site's address asks that one; otherwise {byCode}";
        return refusal.Reason?.Kind switch
        {
            ReasonKind.AmbiguousKeyName => "'vaultgrid key list' shows which is which",
            ReasonKind.NoCertificatePath => $"{byCode}; if a CA was rotated, get the newest bundle",
            ReasonKind.CaKeyMissing =>
                $"if this CA's key is in the safe, fetch it for this command; if another site or officer has it, 'vaultgrid ca refresh-lists --only' names your own CAs; otherwise {byCode}",
            ReasonKind.TotalExhausted or ReasonKind.TotalTooSmall or ReasonKind.TotalFreesTooLate =>
                "'vaultgrid key limits KEY' shows what is left of each total",
            ReasonKind.PossiblyPaid => "don't refund the order; docs/build/payments.md says how to go on",
            ReasonKind.LedgerWithoutMajority or ReasonKind.LedgerCatchingUp or ReasonKind.LedgerOvertaken =>
                "'vaultgrid wallet status' shows which accounts wait, and docs/operate/recovery.md what to do",
            ReasonKind.OtherSite => "give that site's address with --grid",
            ReasonKind.SiteRevocationsStale => "that site must publish the newest bundle: 'vaultgrid ca bundle FILE --publish'",
            ReasonKind.AdminsNotPinned => $"check that 'vaultgrid pins new' was given this cluster's own admins.json; if it was, {byCode}",
            ReasonKind.TooFewStatements => $"check that this machine's clock is within 10 minutes of the holders', then {byCode}",
            ReasonKind.BackupOutdated => "a refresh or a resharing outdates the backups of shares: run 'vaultgrid key backup' again",
            ReasonKind.SanctionsListUnfit =>
                "'vaultgrid screener --check --list FILE' tries a list; docs/build/screening.md says which lists are fit",
            _ => byCode,
        };
    }

    private static string? For(RefusalCode code) =>
        code switch
        {
            RefusalCode.InputMalformed => "correct what the error names; files that VaultGrid wrote must be passed on unchanged",
            RefusalCode.InputTooLarge => "stay within the limit that the error names, or split the input",
            RefusalCode.InputUnsupported => "use one of the kinds that the command's --help lists",
            RefusalCode.FrameMalformed => "check that the silo's Socket setting names an enclave's socket, and read the enclave's log",
            RefusalCode.FrameTooLarge => "send a smaller document",
            RefusalCode.FrameVersion => "run the same version of silo and enclave (docs/operate/upgrade.md)",
            RefusalCode.RequestExpiryTooFar => "make a new request with a shorter --expires, and check this machine's clock",
            RefusalCode.RequestCluster => "make a new request with the right --cluster; 'vaultgrid key list' shows where keys are",
            RefusalCode.RequestUnknown => "file the request with 'vaultgrid request submit', or look for it with 'vaultgrid request list'",
            RefusalCode.RequestAction => "'vaultgrid request show' tells what the request is for",
            RefusalCode.ApprovalMalformed => "pass the files that 'vaultgrid approve' wrote, unchanged",
            RefusalCode.ApprovalDuplicate => "ask another administrator to approve",
            RefusalCode.CertificateMalformed =>
                "use a file from 'vaultgrid ca issue' or 'vaultgrid node provision'; identities look like vaultgrid://client/desk",
            RefusalCode.CertificateUntrusted =>
                "check that the certificate and the CA bundle belong to this grid, and that the relay's certificate names the host that you call",
            RefusalCode.CertificateRole => "use a certificate of the role that the error names; 'vaultgrid ca show DIR' lists them",
            RefusalCode.CertificateExpired =>
                "check the clock; renew the certificate with 'vaultgrid ca renew DIR --certificate FILE --out NEW' and install the new certificate (docs/operate/routine.md)",
            RefusalCode.CertificateRevoked =>
                "revocation is final: certify a new key with 'vaultgrid ca issue', or replace the node (docs/operate/recovery.md)",
            RefusalCode.CertificateWeak => "use a P-256 key or an RSA key of at least 3072 bits, with SHA-256",
            RefusalCode.CertificateKey => "pass the key that belongs to the certificate; every identity needs a key of its own",
            RefusalCode.RevocationsStale =>
                "publish the newest bundle; if the CA directory came from a backup, run 'vaultgrid ca catch-up' and 'vaultgrid ca refresh-lists' first (docs/operate/recovery.md)",
            RefusalCode.RevocationsMalformed => "write the bundle again with 'vaultgrid ca bundle DIR --out FILE'",
            RefusalCode.PolicyMalformed => "correct what the error names; docs/build/rules.md describes policies and rules",
            RefusalCode.PolicyPath => "'vaultgrid key show' lists the allowed paths; 'vaultgrid key policy --allow-path' requests others",
            RefusalCode.PolicyAlgorithm =>
                "'vaultgrid key show' lists what the key may sign; 'vaultgrid key policy --algorithm' requests more",
            RefusalCode.TransactionMalformed => "correct it in the program that made it; docs/more/keys.md lists the accepted forms",
            RefusalCode.PhaseRefused =>
                "'vaultgrid node status' shows the phase; a suspended node needs the cluster's other nodes running, or an approved 'vaultgrid node restore' (docs/operate/recovery.md)",
            RefusalCode.StoreTampered => "replace the node, or restore the CA directory from a backup (docs/operate/recovery.md)",
            RefusalCode.StoreTruncated => "check that the store's volume is mounted; otherwise replace the node (docs/operate/recovery.md)",
            RefusalCode.StoreVersion =>
                "start the enclave with the version and options that wrote the store; otherwise replace the node (docs/operate/recovery.md)",
            RefusalCode.KeyUnknown =>
                "check the name and the cluster with 'vaultgrid key list'; a deleted key doesn't come back, a new node gets listed keys with 'vaultgrid cluster sync', and 'vaultgrid doctor' says how to restore a lost one",
            RefusalCode.KeyExists => "choose another name",
            RefusalCode.KeyForeign => "fetch the wrap key again with 'vaultgrid threshold wrap-key NODE --key KEY'",
            RefusalCode.NodeUnknown => "check the number with 'vaultgrid cluster status', and the silo's setting VaultGrid:Enclaves",
            RefusalCode.NodeForeign => "use the file that was made for this node",
            RefusalCode.NodeNotMember => "add the node with an approved 'vaultgrid request new change-membership'",
            RefusalCode.ClusterUnknown =>
                "'vaultgrid grid status' lists the clusters; 'vaultgrid ca add-cluster' makes the CA of a new cluster",
            RefusalCode.JoinReplayed => "run 'vaultgrid cluster sync' again",
            RefusalCode.JoinMismatch =>
                "don't use the answer; if it happens again, treat the silo as compromised (docs/operate/emergencies.md)",
            RefusalCode.EnclaveFault =>
                "suspect the relay or a silo if an answer was false; else read the enclave's log, and check the keys with 'vaultgrid cluster audit'",
            RefusalCode.AuditTooLong => "give a --message of at most 8 bytes",
            RefusalCode.AuditRate => "try again in a second",
            RefusalCode.ResourceUnknown => "check the name or path that the error shows",
            RefusalCode.PageInvalid => "start the listing again without --after",
            RefusalCode.CallerRate => "slow down, or raise VaultGrid:Relay:Limits (docs/reference/settings.md)",
            RefusalCode.InputTimeout => "check the connection and send the call again",
            RefusalCode.SessionUnknown => "execute the request again, which starts a new session",
            RefusalCode.SessionConflict => "execute the request again, which starts a new session",
            RefusalCode.SessionMismatch =>
                "try again; 'vaultgrid threshold show' and 'vaultgrid hsm ceremony' name a node that keeps failing",
            RefusalCode.SessionAlarmed =>
                "find the faulty node with 'vaultgrid threshold show', then have 'vaultgrid request new alarm-clear' approved",
            RefusalCode.SessionAborted => "start the nodes that the error names, and execute the request again",
            RefusalCode.AuditTampered =>
                "keep all files, and compare with an earlier export: 'vaultgrid audit verify --export FILE' (docs/operate/routine.md)",
            RefusalCode.AuditTruncated => "bring the node's newest audit files back, or replace the node (docs/operate/recovery.md)",
            RefusalCode.AuditUnknown => "'vaultgrid audit list' shows the positions; removed entries are in your exports",
            RefusalCode.NodeUnattested => "compare 'vaultgrid node attest' with 'vaultgrid cluster membership'",
            RefusalCode.ChannelWaiting =>
                "carry the message over and the answer back ('vaultgrid relay export'), then repeat the same command",
            RefusalCode.WitnessPending =>
                "start the cluster's other nodes, then repeat the same command; if their certificates have expired, restart the enclaves and certify each again",
            RefusalCode.KeyBroken => "replace the node (docs/operate/recovery.md); for a shared key, run 'vaultgrid hsm repair'",
            RefusalCode.KeyLimit => "delete a key, or raise the limit with 'vaultgrid cluster assign --max-keys'",
            RefusalCode.ApprovalQuorum => "collect more approvals with 'vaultgrid approve' and try again; nothing was done",
            RefusalCode.ApprovalInvalid =>
                "the request changed after it was approved, or another request was approved; compare their hashes with 'vaultgrid request show'",
            RefusalCode.ApprovalStranger =>
                "the policy lists the administrators by identity and key; see 'vaultgrid request show' and 'vaultgrid key show'",
            RefusalCode.RequestWithdrawn => "ask for the change again if it is still wanted",
            RefusalCode.RequestRejected => "settle the matter with who rejected the request, then make a new request",
            RefusalCode.RequestExpired => "make a new request with 'vaultgrid request new' and have that request approved",
            RefusalCode.RequestMalformed => "a request is approved byte by byte: never edit a request, make a new request",
            RefusalCode.RequestConflict => "another request was filed under this id; make a new request",
            RefusalCode.PolicySuperseded => "the policy was changed since; make the request anew under the policy in force",
            RefusalCode.PolicyRules =>
                "enclaves don't say which rule; 'vaultgrid policy test' does, with the key's policy ('vaultgrid key show --json') and the request, or the transaction",
            RefusalCode.ChainUnavailable => "try again, and check the blockchain nodes that the message names (docs/build/chains.md)",
            RefusalCode.ChainDisputed => "try again; if this stays so, a blockchain node lags or lies: replace that node, or add another",
            RefusalCode.ChainMismatch => "check the chain's ChainId or Network, the blockchain nodes' Url and the tokens' Decimals",
            RefusalCode.ChainRefused =>
                "check that the blockchain nodes offer the method, and keep the state of the block that was asked for",
            RefusalCode.ChainReverted => "remove the cause that the contract names, then ask again",
            RefusalCode.ChainProof => "don't trust the blockchain node that the message names: use another",
            RefusalCode.ChainFunds => "pay less, fund the account, sweep the deposits, or wait until the coins are confirmed",
            RefusalCode.ChainFee => "wait for lower fees, or raise the limit that the message names",
            RefusalCode.ChainUnknown => "check the name against the chains and tokens in the settings (docs/build/chains.md)",
            RefusalCode.PolicyWaiting =>
                "have the request carried out again then: the approvals stay good until the request expires ('vaultgrid request show'); a request that expires before has to be made anew, with a longer --expires",
            RefusalCode.KeyFrozen =>
                "'vaultgrid key show' says who froze the key and why; 'vaultgrid key unfreeze' writes the request to lift the freeze",
            RefusalCode.ScreeningWaits => "check that the screener runs ('vaultgrid case list' shows what waits), then ask again",
            RefusalCode.ScreeningHeld => "'vaultgrid wallet deposits' shows what is held; docs/build/screening.md has the ways out",
            RefusalCode.ScreeningRefused => "settle the matter with whoever runs the screener; a new request is screened anew",
            RefusalCode.StateStale => "bring the cluster up to date with 'vaultgrid cluster sync', then try again",
            RefusalCode.StateConflict =>
                "look at the state in force with 'vaultgrid cluster status' (or 'key show', 'rights show') and make the request anew",
            RefusalCode.RevocationsOverdue =>
                "run 'vaultgrid ca routine DIR --out FILE' on the CA machine, then 'vaultgrid grid routine FILE', which the grid still accepts; where no grid is called, replace your copy of the CA bundle with the newest",
            RefusalCode.RevocationsMissing => "publish the CA bundle with 'vaultgrid ca bundle FILE --publish'",
            RefusalCode.StoreSealed =>
                "check the passphrase file; a single newline at the end is not part of the passphrase; for a key on a token, check the URI and PIN",
            RefusalCode.CallerRefused =>
                "'vaultgrid rights show' tells what the client or Trust operator of --client-cert may do; administrators approve more, written by 'vaultgrid rights change'",
            RefusalCode.CallerUnauthenticated =>
                "give --client-cert and --client-key of a certificate with the client role, or set them once with 'vaultgrid grid use'",
            RefusalCode.GridUnavailable =>
                "start what the error names as away; if nothing answered, check the address given by --grid, VAULTGRID_GRID or 'vaultgrid grid use'",
            RefusalCode.GridOverloaded or RefusalCode.EnclaveBusy => "try again in a moment",
            RefusalCode.NodeAdapter =>
                "start the node's enclave with the adapter that is meant ('vaultgrid-enclave --help', docs/security/tees.md); nothing was made",
            RefusalCode.EnclaveDetached => "start the node's enclave, then 'vaultgrid cluster sync'",
            RefusalCode.FileMalformed => "give a file that 'vaultgrid encrypt' wrote, whole and from the first byte",
            RefusalCode.FileTampered =>
                "nothing was written; fetch the file again from where the file was stored, and compare the hash there",
            RefusalCode.FileTruncated => "nothing was written; the transfer of the file can be taken up where it ended, then decrypt again",
            RefusalCode.TrustMalformed or RefusalCode.DomainMalformed =>
                "documents are read as they were written: fetch the document again, never edit a document",
            RefusalCode.WalletConflict => "'vaultgrid wallet list' and 'vaultgrid wallet history ACCOUNT' show what there is",
            RefusalCode.WalletPayee =>
                "'vaultgrid wallet book show ACCOUNT' lists who is paid; add one with 'vaultgrid key payee add', or give --unlisted",
            RefusalCode.WalletSignature =>
                "'vaultgrid wallet status ACCOUNT ID --out FILE' writes the transaction that waits; sign that with the account's key",
            RefusalCode.WalletLimit => "'vaultgrid wallet history ACCOUNT' shows which payments are under way",
            RefusalCode.CursorUnknown or RefusalCode.CursorExpired =>
                "run 'vaultgrid events' without --after, skip the deposits and payments that you have booked, and compare your books with the listings (docs/build/events.md)",
            RefusalCode.WebhookConflict => "'vaultgrid webhook list' shows your webhooks; choose another name, or remove a webhook",
            RefusalCode.WebhookSignature => "verify the body's exact bytes with the webhook's newest secret, and compare the clocks",
            RefusalCode.TrustSignature => "somebody changed the Trust, or signed another; compare hashes with 'vaultgrid trust show'",
            RefusalCode.TrustDuplicate => "each Trust operator and each key counts once; take the second entry out",
            RefusalCode.TrustStranger =>
                "'vaultgrid trust show' lists who is named: the Trust operators and nodes of this Trust and of the Trust before",
            RefusalCode.TrustQuorum =>
                "collect more signatures with 'vaultgrid trust sign', of the Trust operators in this Trust and in the Trust before",
            RefusalCode.TrustChain => "give the whole lineage, from the first Trust; 'vaultgrid trust list --chain' has the lineage",
            RefusalCode.TrustForked => "two Trusts were signed in the same place: find out who signed both, then begin a new lineage",
            RefusalCode.TrustSuperseded => "ask a node that the newest Trust names ('vaultgrid trust chain')",
            RefusalCode.TrustBootstrap =>
                "a Bootstrap Trust serves the Trust operators' own keys alone; make Domains under that Trust's successor",
            RefusalCode.TrustRetired => "a node that retired from a lineage comes back only once the node is replaced",
            RefusalCode.TrustUnknown => "file the lineage's Trusts with 'vaultgrid trust submit', from the first",
            RefusalCode.DomainInvalid =>
                "the Domain was changed or put together from several; take the grid's with 'vaultgrid key show ID --out'",
            RefusalCode.DomainForeign => "have the Domain re-wrapped for the newest Trust: 'vaultgrid domain rotate'",
            RefusalCode.DpkUnknown =>
                "check the identity, and that both devices have the same network file; 'vaultgrid dpk register' lists a device",
            RefusalCode.DpkRevoked => "a revoked device needs a new token to register again",
            RefusalCode.DpkTaken =>
                "'vaultgrid dpk rotate' changes a device's keys; a lost device's entry is revoked first, with 'vaultgrid dpk owner revoke'",
            RefusalCode.DpkForged => "get a new token, registration or ticket; tokens count only while their signer owns the contract",
            RefusalCode.DpkReplaced =>
                "check the address, and restart the device's module after a rotation; otherwise somebody else is using this identity",
            RefusalCode.DpkReplayed => "each counts once, and for a single device: check which device it is for, or get a new one",
            RefusalCode.DpkExpired => "get a new one, and compare the clocks",
            RefusalCode.DpkUnpaid => "'vaultgrid dpk token' shows what to pay",
            RefusalCode.DpkControl => "'vaultgrid dpk token' shows what to publish, and where",
            RefusalCode.DpkHandshake => "check that the address is this device's; if it is, somebody stands between you",
            RefusalCode.DpkGateway => "register the device on the gateway, with a token for the gateway's wallet",
            RefusalCode.DpkUnreachable => "check the address, and that 'vaultgrid dpk serve' or 'vaultgrid dpk manage' runs there",
            RefusalCode.GridUnverified =>
                "don't act on what this grid shows; try again after 'vaultgrid cluster sync', and if the refusal stays, suspect the relay or a silo, "
                    + "unless your operator has rebuilt the cluster (docs/build/backend.md)",
            RefusalCode.DomainUnknown => "give the Domain's file, or hand the file to the grid with 'vaultgrid key restore'",
            RefusalCode.DomainUse => "'vaultgrid key show' says what the Domain's master keys are and which versions the Domain holds",
            RefusalCode.CallMalformed or RefusalCode.CallInvalid => "sign the call anew with the key of --client-cert",
            RefusalCode.CallExpired =>
                "compare this machine's clock with those of the nodes' hosts; if they agree, look for revocation lists dated ahead ('vaultgrid ca show DIR'), which move the enclaves' clocks forward for good (docs/operate/routine.md)",
            RefusalCode.CallReplayed => "sign the call anew, and compare this machine's clock with those of the nodes' hosts",
            RefusalCode.CallDenied =>
                "a key's policy names who uses the key without people ('vaultgrid key show KEY'), and others have their request approved ('vaultgrid key sign KEY --purpose …'); a Domain: ask for a certificate with the claim, 'vaultgrid ca issue DIR client NAME --claim ID=…'",
            _ => null,
        };
}
