using System.Text.Json;

namespace VaultGrid.Client.Tests;

/// <summary>One key under test.</summary>
/// <param name="Custody">Its custody.</param>
/// <param name="Type">Its type.</param>
/// <param name="Algorithm">An algorithm that it signs with.</param>
/// <param name="Path">A path where it does.</param>
public sealed record Specimen(KeyCustody Custody, KeyType Type, KeyAlgorithm Algorithm, string Path = "m")
{
    /// <summary>The refusal of its owner's own call; null if that is signed.</summary>
    public RefusalCode? OwnCall { get; init; }

    /// <summary>The refusal of another caller's own call.</summary>
    public RefusalCode Stranger { get; init; } = RefusalCode.CallDenied;
}

/// <summary>
/// The promises of <see cref="IKey"/>. A custody or algorithm joins with a subclass, which makes, approves and deletes keys.
/// </summary>
public abstract class KeyConformance(KeyGrid grid, Specimen specimen)
{
    protected KeyGrid Grid => grid;

    protected Specimen Specimen => specimen;

    protected abstract KeyDirectory Owner { get; }

    protected abstract KeyDirectory Stranger { get; }

    [Fact]
    public async Task Description_gives_custody_type_and_algorithms()
    {
        var description = (await OpenAsync()).Description;

        Assert.Equal(
            (await SharedAsync(), specimen.Custody, specimen.Type),
            (description.Reference, description.Custody, description.Type)
        );
        Assert.Contains(specimen.Algorithm, description.Algorithms);
    }

    [Fact]
    public async Task Listing_has_the_key_once_as_it_is_opened()
    {
        var opened = (await OpenAsync()).Description;

        var listed = Assert.Single(await Owner.ListAsync(null, Cancel).Must(), key => key.Name == opened.Name);

        Assert.Equal(opened.Algorithms, listed.Algorithms);
        Assert.Equal(opened.Clusters, listed.Clusters);
        Assert.Empty(listed.Masters);
        Assert.Equal(opened, listed with { Algorithms = opened.Algorithms, Clusters = opened.Clusters, Masters = opened.Masters });
        Assert.All(await Owner.ListAsync(specimen.Custody, Cancel).Must(), key => Assert.Equal(specimen.Custody, key.Custody));
    }

    [Fact]
    public async Task Key_opens_by_the_text_of_its_reference_and_by_its_name()
    {
        var description = (await OpenAsync()).Description;

        foreach (var text in (string[])[description.Reference.ToString(), description.Name])
            Assert.Equal(description.Reference, (await Owner.OpenAsync(text, Cancel).Must()).Description.Reference);
    }

    [Fact]
    public async Task Public_keys_are_derived_as_the_description_says()
    {
        var (key, path) = (await OpenAsync(), PathOf(specimen.Path));
        var (root, account) = (
            await key.GetPublicKeyAsync(DerivationPath.Master, Cancel).Must(),
            await key.GetPublicKeyAsync(path, Cancel).Must()
        );

        Assert.Equal(specimen.Type, account.Type);
        Assert.Equal(key.Description.Derivation == KeyDerivation.None, root.Bytes.Span.SequenceEqual(account.Bytes.Span));
        Assert.Equal(key.Description.Derivation == KeyDerivation.Hardened, path.HasHardenedSteps);
        if (!path.HasHardenedSteps)
            Refused(RefusalCode.InputUnsupported, await key.GetPublicKeyAsync(PathOf("m/0'"), Cancel));
        if (specimen.Type != KeyType.Secp256k1 || path.Depth == 0)
            return;
        var parent = await key.GetPublicKeyAsync(new DerivationPath(path.Steps[..^1]), Cancel).Must();
        var child = NBitcoin.ExtPubKey.Parse(parent.Extended!.ToString(), NBitcoin.Network.Main).Derive(path.Steps[^1]);
        Assert.Equal(child.PubKey.ToBytes(), account.Bytes.ToArray());
    }

    [Fact]
    public async Task Own_call_is_signed_where_it_is_permitted()
    {
        var (key, message) = (await OpenAsync(), NewMessage(specimen.Algorithm));

        var signing = key.SignAsync(InputOf(message), Authorisation.OwnCall, Cancel);

        if (specimen.OwnCall is { } refusal)
            Refused(refusal, await signing);
        else
            await VerifyIndependentlyAsync(key, message, await signing.Signed());
    }

    [Fact]
    public async Task Request_waits_for_its_approvals_and_is_then_signed_by_any_handle()
    {
        var (key, message) = (await OpenAsync(), NewMessage(specimen.Algorithm));
        var asking = key.SignAsync(InputOf(message), ByApprovals, Cancel);
        if (specimen.Custody == KeyCustody.Domain)
        {
            Assert.Contains("own call", Refused(RefusalCode.InputUnsupported, await asking), StringComparison.Ordinal);
            return;
        }

        var pending = await asking.Pending();
        for (var approver = 0; approver < Approvers; approver++)
        {
            var waiting = await key.ResumeAsync(pending.Request, Cancel).Pending();
            Assert.Equal((pending.Id, approver), (waiting.Id, waiting.Approvals));
            pending = await ApproveAsync(pending, approver);
        }

        var other = await OpenAsync();
        await VerifyIndependentlyAsync(other, message, await other.ResumeAsync(pending.Request, Cancel).Signed());
    }

    [Fact]
    public async Task Stranger_gets_no_signature()
    {
        var opened = await Stranger.OpenAsync(await SharedAsync(), Cancel);

        Refused(
            specimen.Stranger,
            opened.Is(out var key, out var refusal) ? await key.SignAsync(NewInput(), Authorisation.OwnCall, Cancel) : refusal
        );
    }

    [Fact]
    public async Task Unsupported_algorithm_is_refused_with_those_that_the_key_has()
    {
        var key = await OpenAsync();
        KeyAlgorithm other = specimen.Type == KeyType.Bls12381 ? KeyAlgorithm.RsaPss : SigningAlgorithm.Bls;

        foreach (var authorisation in (Authorisation[])[Authorisation.OwnCall, ByApprovals])
        {
            var detail = Refused(
                RefusalCode.PolicyAlgorithm,
                await key.SignAsync(new SignInput(other, new byte[32]), authorisation, Cancel)
            );
            Assert.Contains(specimen.Algorithm.Name, detail, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task Deleted_key_is_unknown_even_to_a_handle_that_was_open()
    {
        var reference = await CreateAsync();
        var key = await Owner.OpenAsync(reference, Cancel).Must();
        _ = await key.GetPublicKeyAsync(PathOf(specimen.Path), Cancel).Must();

        await DeleteAsync(reference);

        Refused(RefusalCode.KeyUnknown, await key.SignAsync(NewInput(), Authorisation.OwnCall, Cancel));
        if (specimen.Custody != KeyCustody.Domain)
            Refused(RefusalCode.KeyUnknown, await key.SignAsync(NewInput(), ByApprovals, Cancel));
        Refused(RefusalCode.KeyUnknown, await Owner.OpenAsync(reference, Cancel));
        Assert.DoesNotContain(await Owner.ListAsync(null, Cancel).Must(), listed => listed.Reference == reference);
    }

    [Fact]
    public async Task Cancelled_calls_throw()
    {
        var (key, cancelled) = (await OpenAsync(), new CancellationToken(canceled: true));
        Func<Task>[] calls =
        [
            () => Owner.ListAsync(null, cancelled),
            () => Owner.OpenAsync(key.Description.Reference, cancelled),
            () => key.GetPublicKeyAsync(DerivationPath.Master, cancelled),
            () => key.SignAsync(NewInput(), Authorisation.OwnCall, cancelled),
            () => key.SignAsync(NewInput(), ByApprovals, cancelled),
            () => key.ResumeAsync(default, cancelled),
        ];

        foreach (var call in calls)
            _ = await Assert.ThrowsAnyAsync<OperationCanceledException>(call);
    }

    /// <summary>The number of approvals that a request needs.</summary>
    protected abstract int Approvers { get; }

    protected abstract Task<KeyReference> CreateAsync();

    protected abstract Task DeleteAsync(KeyReference key);

    /// <summary>Adds the approval of one approver, counted from 0.</summary>
    protected abstract Task<SignResult.AwaitingApproval> ApproveAsync(SignResult.AwaitingApproval pending, int approver);

    protected Task<KeyReference> SharedAsync() => grid.KeyOf(GetType(), CreateAsync);

    protected SignInput NewInput() => InputOf(NewMessage(specimen.Algorithm));

    private async Task<IKey> OpenAsync() => await Owner.OpenAsync(await SharedAsync(), Cancel).Must();

    private SignInput InputOf(byte[] message) =>
        new(specimen.Algorithm, specimen.Algorithm.SignsDigest ? Hash256.Sha256(message).ToArray() : message)
        {
            Path = PathOf(specimen.Path),
        };

    private async Task VerifyIndependentlyAsync(IKey key, byte[] message, SignResult.Signed signed)
    {
        var part = Assert.Single(signed.Parts);
        var account = (await key.GetPublicKeyAsync(PathOf(specimen.Path), Cancel).Must()).Bytes;
        Assert.Equal(PathOf(specimen.Path), part.Path);
        Assert.Equal((specimen.Algorithm == SigningAlgorithm.Taproot ? account[1..] : account).ToArray(), part.PublicKey.ToArray());

        var input = JsonSerializer.SerializeToUtf8Bytes(
            new
            {
                algorithm = specimen.Algorithm.Name,
                message = Hex.Encode(message),
                publicKey = Hex.Encode(part.PublicKey.Span),
                signature = Hex.Encode(part.Signature.Span),
                recoveryId = part.RecoveryId,
                transaction = Hex.Encode(signed.Transaction.GetValueOrDefault().Span),
            }
        );
        var verdict = await Command.RunAsync("node", ["key-handle.mjs"], Repository.PathOf("tests", "independent"), input);
        Assert.True(verdict.ExitCode == 0, verdict.Error);
    }
}
