using System.Security.Cryptography;
using VaultGrid.Crypto;
using VaultGrid.Enclave.Contracts;
using VaultGrid.LocalGrid;
using VaultGrid.Model;
using static VaultGrid.Cli.Tests.Lying.DomainDesk;

namespace VaultGrid.Cli.Tests.Lying;

/// <summary>The grid tries to learn a key, a plaintext, or two uses of one nonce.</summary>
public sealed class SecrecyClaimTests(LyingGrid grid) : LyingGridTest(grid)
{
    private readonly DomainId _domain = LocalTrusts.NewDomain();

    [Fact]
    public async Task Silo_sees_no_seed_when_a_key_is_made_and_copied()
    {
        await User.EnactAsync($"vaultgrid key create watched --cluster 1 {GridUser.Admins} --allow-path m");
        var xpub = (string?)(await User.JsonAsync("vaultgrid key xpub 1/watched --path m"))["xpub"];
        var root = ExtendedPublicKey.Parse(xpub).Value;

        var copies = Silo.Seen.Where(seen => seen.Call.Kind is EnclaveCallKind.Perform or EnclaveCallKind.Release).ToList();

        Assert.Contains(copies, seen => seen is { Call.Kind: EnclaveCallKind.Release, Answer.Refusal: null });
        Assert.DoesNotContain(copies, seen => seen.Answer.Is(out var answer, out _) && HoldsSeedOf(root, answer.Span));

        // The search finds a seed that is there.
        var seed = RandomNumberGenerator.GetBytes(32);
        using var secret = SecretBytes.Take([.. seed]);
        using var known = ExtendedPrivateKey.FromSeed(secret).Value;
        Assert.True(HoldsSeedOf(known.ToPublic(), [1, .. seed, 2]));
    }

    [Fact]
    public async Task Silo_cannot_have_a_copy_encrypted_to_its_own_key()
    {
        await User.EnactAsync($"vaultgrid key create coveted --cluster 1 {GridUser.Admins}");
        var copy = Silo.Seen.First(seen => seen is { Call.Kind: EnclaveCallKind.Release, Answer.Refusal: null }).Call;
        var joiner = copy.Read(ReleaseCall.Read).Joiner;
        var join = JoinStatement.Parse(joiner.Statement.Span).Value;
        using var own = P256AgreementKey.Generate();

        var redirected = join with { Session = join.Session with { PublicKey = own.PublicKey.Bytes.ToArray() } };
        var answer = await Silo.PassAsync(copy.Instead(new ReleaseCall(joiner with { Statement = redirected.ToBytes() })));

        Assert.Contains("sign", answer.Refusal?.Detail, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Silo_cannot_have_a_file_key_encrypted_to_its_own_key()
    {
        await EncryptAsync();
        using var own = P256AgreementKey.Generate();
        Silo.ChangeCall(null, EnclaveCallKind.UseDomain, call =>
        {
            var use = call.Read(UseDomainCall.Read);
            var body = CallBody.Parse(use.Call.Body.Span).Value with { AnswerKey = own.PublicKey.Bytes.ToArray() };
            return call.Instead(use with { Call = use.Call with { Body = body.ToBytes() } });
        });

        await User.FailAsync($"vaultgrid decrypt secret.vault back {As("keeper")}", "the call is not signed by");
    }

    [Fact]
    public async Task Relay_cannot_pass_off_its_own_key_as_the_session_key()
    {
        await EncryptAsync();
        var offered = (await Real.Client.Trusts.GetSessionKeyAsync(Node(1, 1), Cancel)).Value;
        var real = Hex.Encode(SessionKeyStatement.Parse(offered.Statement.Span, offered.Signature).Value.PublicKey.Span)[2..];
        using var own = P256AgreementKey.Generate();
        var forged = Hex.Encode(own.PublicKey.Bytes)[2..];
        Relay.Change("GET */session-key", offer =>
            offer["statement"] = ((string)offer["statement"]!).Replace(real, forged, StringComparison.Ordinal)
        );
        Relay.Forget();

        await User.FailAsync($"vaultgrid encrypt --domain {_domain} secret again.vault {As("keeper")}", "session key");
        Assert.DoesNotContain(Relay.Seen, seen => seen.Call.Path.EndsWith("/calls", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Silo_cannot_spend_a_prepared_nonce_on_a_second_message()
    {
        await User.EnactAsync(
            $"vaultgrid key create nonces --custody shared --scheme schnorr --holders 1/1,1/2,1/3 --faulty 1 {GridUser.Admins} --permit \"$C/client.pem\""
        );

        // A prepared session learns its request in the step that spends the nonce. Two such steps of one node give two valid requests.
        List<(SiloCall Call, StepSessionCall Step)> steps = [];
        for (var message = 0; steps.Count < 2; message++)
        {
            Assert.InRange(message, 0, 50);
            await User.RunAsync($"vaultgrid hsm sign nonces --message {message} --out {message}.sig");
            steps =
            [
                .. SpendingSteps().GroupBy(seen => seen.Call.Node).MaxBy(node => node.Count())
                    ?? Enumerable.Empty<(SiloCall, StepSessionCall)>(),
            ];
        }

        var (spent, other) = (steps[0], steps[1].Step);
        var again = await Silo.Enclave(spent.Call.Node).AskAsync(spent.Step with { Request = other.Request }, Cancel);

        Assert.Empty(again.Is(out var answer, out _) ? answer.Packets : []);
    }

    private static bool HoldsSeedOf(ExtendedPublicKey root, ReadOnlySpan<byte> bytes)
    {
        foreach (var length in (int[])[16, 32, 64])
        {
            for (var start = 0; start + length <= bytes.Length; start++)
            {
                if (root.ChainCode.SequenceEqual(HMACSHA512.HashData("Bitcoin seed"u8, bytes.Slice(start, length)).AsSpan(32)))
                    return true;
            }
        }

        return false;
    }

    private IEnumerable<(SiloCall Call, StepSessionCall Step)> SpendingSteps() =>
        from seen in Silo.Seen
        where seen is { Call.Kind: EnclaveCallKind.StepSession, Answer.Refusal: null }
        let step = seen.Call.Read(StepSessionCall.Read)
        where !step.Request.IsEmpty && Wire.Read(seen.Answer.Value, SessionAnswer.Read).Packets.Count > 0
        select (seen.Call, step);

    private async Task EncryptAsync()
    {
        var desk = new DomainDesk(User);
        var chain = await desk.ChainAsync("operator");
        await desk.ClientAsync("keeper");
        await User.RunAsync($"vaultgrid key create {_domain} --custody domain --chain {chain} --user keeper.pem {As("operator")}");
        await User.RunAsync($"echo salaries > secret && vaultgrid encrypt --domain {_domain} secret secret.vault {As("keeper")}");
    }
}
