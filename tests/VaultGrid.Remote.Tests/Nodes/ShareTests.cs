using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Crypto.Groups;
using VaultGrid.Protocols.Frost;
using VaultGrid.Tunnels;

namespace VaultGrid.Remote.Tests;

public sealed class ShareTests
{
    [Fact]
    public async Task Two_of_three_nodes_sign_and_one_does_not()
    {
        await using var site = new RemoteSite();
        using var outage = new CancellationTokenSource();
        NodeCard[] nodes = [site.AddNode("alps").Card, site.AddNode("andes").Card, site.AddNode("atlas").Card];
        site.AddPlatform("north");
        Task[] running = [site.Emulate(site.Nodes[0], outage.Token), site.Emulate(site.Nodes[1]), site.Emulate(site.Nodes[2])];
        var device = await site.AddDeviceAsync("laptop", "customer");
        foreach (var algorithm in (SigningAlgorithm[])[SigningAlgorithm.Taproot, SigningAlgorithm.Ed25519])
            await RemoteSite
                .ChangeAsync(
                    device,
                    new UserCommand.GenerateKey(algorithm.Name(), algorithm, 2, [.. nodes.Select(node => node.Identity)]),
                    nodes
                )
                .Must();
        await outage.CancelAsync();
        await running[0].WaitAsync(Generous);

        var (spend, message) = (Sighash(1), new Signable(SigningAlgorithm.Ed25519, DerivationPath.Master, "hello"u8.ToArray()));
        var output = TaprootOutput.Of(
            (await device.DeriveAsync(await device.FindAsync("taproot").Must(), spend.Path).Must()).PublicKey.ToXOnly()
        );
        var spendSigned = await RemoteSite.SignAsync(device, "taproot", spend, nodes).Must();
        Assert.True(output.Key.Verify(spend.Content, spendSigned.Parts[0].Signature));
        var key = (await device.FindAsync("ed25519").Must()).AccountAt(message.Path).Value.Encoded;
        var messageSigned = await RemoteSite.SignAsync(device, "ed25519", message, nodes).Must();
        Assert.True(Ed25519.Verify(key, message.Content, messageSigned.Parts[0].Signature));

        var remembered = await device.FindAsync("taproot", nodes[1..]).Must();
        await RemoteSite.ChangeAsync(device, new UserCommand.DestroyKey("taproot"), nodes[1]).Must();
        Refused(RefusalCode.KeyUnknown, await device.DeriveAsync(remembered, spend.Path));
        Refused(RefusalCode.SessionAborted, await RemoteSite.SignAsync(device, "taproot", spend, nodes[1..]));
    }

    [Fact]
    public void A_holder_spends_its_nonces_once_and_on_the_approved_message_alone()
    {
        using Workbench first = new(),
            second = new(),
            third = new(),
            unguarded = new([]);
        Workbench[] nodes = [first, second, third];
        var command = new UserCommand.GenerateKey("k", SigningAlgorithm.Taproot, 2, [.. nodes.Select(node => node.Card.Identity)]);
        Refused(RefusalCode.NodeAdapter, unguarded.Ask(unguarded.Propose(command, first.Owner)));
        Refused(RefusalCode.RequestMalformed, first.Ask(first.Propose(command, first.Owner)));
        var (generate, sign, letters) = (
            ForAll(command, 0),
            ForAll(new UserCommand.Sign("k", Sighash(1)), 1),
            new Several<CeremonyLetter>([])
        );
        for (var round = 0; round < 5; round++)
        {
            // The first answer of each round is lost.
            _ = first.Ask(generate, round: letters.ToBytes()).Value;
            letters = new([
                .. nodes.SelectMany(node =>
                    Wired.Parse<Several<CeremonyLetter>>(node.Ask(generate, round: letters.ToBytes()).Value).Value.Items
                ),
            ]);
            if (round == 0)
                Refused(RefusalCode.KeyBroken, first.Ask(sign));
        }

        Assert.Empty(letters.Items);
        Refused(RefusalCode.ApprovalQuorum, first.Ask(sign with { Approvals = [] }));
        var (burnt, other) = (Commit(first), Commit(second));
        Refused(RefusalCode.SessionMismatch, Share(2, burnt, other));
        Refused(RefusalCode.SessionUnknown, Share(1, burnt, other));
        Assert.NotEqual(burnt, Commit(first));
        Refused(RefusalCode.SessionMismatch, Share(1, burnt, other));
        var used = Commit(first);
        Assert.Null(Share(1, used, other).Refusal);
        Refused(RefusalCode.SessionUnknown, Share(1, used, Commit(third)));

        // Each input has nonces of its own, and no input is signed without the others.
        var held = Wired.Parse<AccountView>(first.Ask(ForAll(new UserCommand.ListKeys(), 1)).Value).Value.Find("k")!;
        var root = Protocols.SharedKey.Parse(PrimeGroup.Secp256k1, held.Public).Value.ExtendedPublicKey!;
        var pay = ForAll(new UserCommand.Sign("k", TwoInputs(root)), 1);
        var nonces = RoundPart.Split(first.Ask(pay).Value, 2, (bytes, _) => NonceCommitment.Parse(PrimeGroup.Secp256k1, bytes)).Value;
        Assert.Distinct(nonces.SelectMany(pair => new[] { pair.Hiding, pair.Binding }));
        var half = RoundPart.Join([
            SigningPackage.Of(TwoInputs(root).Explain().Value.Parts[0].Digest.ToArray(), [nonces[0], other]).ToBytes(),
        ]);
        Refused(RefusalCode.SessionMismatch, first.Ask(pay, round: half));
        Refused(RefusalCode.SessionUnknown, first.Ask(pay, round: half));
        Refused(
            RefusalCode.RequestMalformed,
            first.Ask(ForAll(new UserCommand.Sign("k", TwoInputs(ExtendedPublicKey.Root(root.PublicKey, new byte[32]))), 1))
        );
        Refused(RefusalCode.PolicyAlgorithm, first.Ask(ForAll(new UserCommand.Sign("k", Payment(0)), 1)));

        Proposal ForAll(UserCommand asked, uint revision) =>
            Workbench.Approved(
                first.Propose(asked).Instruction with
                {
                    Targets = [.. nodes.Select(node => new Target(node.Card.Identity.Id, first.Owner.Public.Id, revision))],
                },
                first.Owner
            );

        NonceCommitment Commit(Workbench node) =>
            RoundPart.Split(node.Ask(sign).Value, 1, (bytes, _) => NonceCommitment.Parse(PrimeGroup.Secp256k1, bytes)).Value[0];

        Outcome<byte[]> Share(byte message, params NonceCommitment[] commitments) =>
            first.Ask(sign, round: RoundPart.Join([SigningPackage.Of(Sighash(message).Content, commitments).ToBytes()]));
    }

    internal static Signable TwoInputs(ExtendedPublicKey root, ulong paid = 99_000)
    {
        var (account, address, psbt) = (new DerivationPath(86, 0, 0), new DerivationPath(86, 0, 0, 0, 0), new PsbtCreator());
        var key = root.Derive(address.Steps).Value.PublicKey;
        var origin = new ScriptOrigin(LockingScript.P2tr(key), [new KeyOrigin(key.Compressed[1..].ToArray(), root.Fingerprint, address)]);
        var funding = new BitcoinTransaction
        {
            Inputs = [new(default, 0)],
            Outputs = [new(50_000, origin.Script.Bytes), new(50_000, origin.Script.Bytes)],
        };
        for (var index = 0u; index < 2; index++)
            psbt.Spend(funding, index, origin, 0);
        psbt.Pay(new(paid, LockingScript.P2wsh([0x51]).Bytes));
        return new Signable(SigningAlgorithm.BitcoinTransaction, account, psbt.Create().Value.ToBytes(), root.Derive(account.Steps).Value);
    }
}
