using System.Text;

namespace VaultGrid.Client.Device;

/// <summary>A user's key on isolated nodes. Nobody files its proposals: the caller carries them from device to device.</summary>
internal sealed class IsolatedKeyHandle(UserDevice device, RemoteKey key) : KeyHandle
{
    public override KeyDescription Description { get; } = Describe(key.View);

    protected override string Route => string.Join(',', key.Nodes.Select(node => device.Home.ViewOf(node.Identity.Id)?.Target.Revision));

    public static KeyDescription Describe(KeyView view)
    {
        var kind =
            !view.IsShared ? KeyKind.Bip32
            : view.Algorithm == SigningAlgorithm.Ed25519 ? KeyKind.Ed25519
            : view.IsSharedEcdsa() ? KeyKind.Ecdsa
            : KeyKind.Taproot;
        var algorithms = kind == KeyKind.Ecdsa ? EcdsaExchange.Algorithms : kind.Algorithms();
        return new KeyDescription
        {
            Reference = new KeyReference.Isolated(view.Name),
            Name = view.Name,
            Custody = KeyCustody.Isolated,
            Type = kind == KeyKind.Ed25519 ? KeyType.Ed25519 : KeyType.Secp256k1,
            Algorithms = [.. algorithms.Where(algorithm => algorithm.Family() is not SignOnlyFamily).Select(KeyAlgorithm.Of)],
            Derivation = view.IsShared ? KeyDerivation.NonHardened : KeyDerivation.Hardened,
        };
    }

    public override async Task<Outcome<SignResult>> ResumeAsync(ReadOnlyMemory<byte> request, CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        if (!Proposal.FromText(Encoding.UTF8.GetString(request.Span)).Is(out var proposal, out var refusal))
            return refusal;
        if (proposal.Instruction.Command is not UserCommand.Sign { Subject: var subject } sign || sign.Key != key.View.Name)
            return ForeignRequest;
        var input = new SignInput(subject.Algorithm, subject.Content) { Path = subject.Path, Tweak = subject.Tweak };
        if (!(await ExpectAsync(input, cancellationToken)).Is(out var expected, out refusal))
            return refusal;
        var outcome = await SendAsync(proposal, expected, cancellationToken);
        return outcome.Refusal is { Code: RefusalCode.ApprovalQuorum or RefusalCode.PolicyWaiting } reason
            ? Awaiting(proposal, reason)
            : outcome;
    }

    protected override async Task<Outcome<Done>> ReloadAsync(CancellationToken cancellationToken) =>
        (await device.ConfirmAsync(key, cancellationToken)).Then<Done>(_ => default(Done));

    protected override async Task<Outcome<PublicKeyInfo>> DeriveAsync(DerivationPath path, CancellationToken cancellationToken)
    {
        // Nodes derive by name, and a new key may have taken the name. DeriveAsync rules that out only for a key in shares.
        if ((!key.View.IsShared || Description.Type == KeyType.Ed25519) && (await ReloadAsync(cancellationToken)).Refusal is { } gone)
            return gone;
        return Description.Type == KeyType.Ed25519
            ? key.AccountAt(path).Then<PublicKeyInfo>(account => new PublicKeyInfo(KeyType.Ed25519, account.Encoded))
            : (await device.DeriveAsync(key, path, cancellationToken)).Then(PublicKeyInfo.Of);
    }

    protected override async Task<Outcome<SignResult>> CallAsync(ExpectedSignature expected, CancellationToken cancellationToken) =>
        (await ProposeAsync(expected, cancellationToken)).Is(out var proposal, out var refusal)
            ? await SendAsync(device.Approve(proposal), expected, cancellationToken)
            : refusal;

    protected override async Task<Outcome<SignResult>> RequestApprovalAsync(
        ExpectedSignature expected,
        Authorisation.Approvals approvals,
        CancellationToken cancellationToken
    ) =>
        (await ReloadAsync(cancellationToken)).Is(out _, out var refusal)
            ? (await ProposeAsync(expected, cancellationToken)).Then(proposal => Awaiting(proposal, null))
            : refusal;

    private static Outcome<SignResult> Awaiting(Proposal proposal, Refusal? reason) =>
        new SignResult.AwaitingApproval(
            proposal.Instruction.Hash.ToString(),
            Encoding.UTF8.GetBytes(proposal.ToText()),
            proposal.Instruction.Expires,
            proposal.Approvals.Count
        )
        {
            Reason = reason,
        };

    private async Task<Outcome<Proposal>> ProposeAsync(ExpectedSignature expected, CancellationToken cancellationToken)
    {
        // An instruction names its key by name alone, at the revision that the device knows: there it must still be this key.
        if (!RemoteKey.All(device.Home, key.Nodes).Any(held => held.View.Id == key.View.Id))
            return Deleted;
        var subject = new Signable(
            expected.Input.Algorithm.InPolicies!.Value,
            expected.Input.Path,
            expected.Input.Data.ToArray(),
            (expected.Subject as SigningSubject.Document)?.Account,
            (expected.Subject as SigningSubject.Message)?.Tweak
        );
        return await device.ProposeAsync(new UserCommand.Sign(key.View.Name, subject), key.Nodes, cancellationToken);
    }

    private async Task<Outcome<SignResult>> SendAsync(Proposal proposal, ExpectedSignature expected, CancellationToken cancellationToken) =>
        (await device.SignAsync(proposal, cancellationToken)).Then(signed =>
            expected.Verify([.. signed.Parts.Select(part => new ReadOnlyMemory<byte>(part.Signature))])
        );
}
