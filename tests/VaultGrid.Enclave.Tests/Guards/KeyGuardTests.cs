using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;

namespace VaultGrid.Enclave.Tests;

/// <summary>Keys of a cluster that are opened or used with one thing wrong.</summary>
public sealed class KeyGuardTests(HolderSite site) : IClassFixture<HolderSite>
{
    [Fact]
    public async Task A_key_that_was_just_destroyed_signs_nothing()
    {
        var key = site.Holder.Inside.Key((await site.Holder.CreateKeyAsync(site.NextName())).Key);
        using var nodes = new NodeCache();
        var (signer, path) = (new KeySigner(nodes), DerivationPath.Parse("m/0/1").Value);
        var unsigned = TransactionJson
            .Parse(await File.ReadAllBytesAsync(Repository.PathOf("samples", "ethereum-transfer.json")))
            .Value.Transaction.EncodeUnsigned();
        var psbt = new SigningSubject.Document(SigningAlgorithm.BitcoinMessage, key.Hash)
        {
            Account = signer.ExtendedPublic(key, DerivationPath.Master).Value,
        };
        Refused.With(
            RefusalCode.TransactionMalformed,
            signer.Sign(key, path, new SigningSubject.EthereumTransaction(unsigned.AsMemory()[..^1]))
        );
        Refused.With(RefusalCode.InputUnsupported, KeySigner.DigestOf(psbt));

        using var destroyed = Moment.Closed(key.Seed);
        Refused.With(RefusalCode.PhaseRefused, signer.ExtendedPublic(key, path));
        Refused.With(RefusalCode.PhaseRefused, signer.Sign(key, path, new SigningSubject.EthereumTransaction(unsigned)));
        Refused.With(
            RefusalCode.PhaseRefused,
            signer.SignDocument(key, psbt, Ruled.Pay(1, 1) with { Parts = [new SigningPart(path, key.Hash)] }, default)
        );
    }

    [Fact]
    public async Task A_document_is_the_one_that_was_named_and_a_call_alone_has_none_signed_without_rules()
    {
        const string Path = "m/44'/60'/0'/0/0";
        var (client, message) = (new SharedClient(site.Grid), "good morning"u8.ToArray());
        var policy = site.Grid.KeyPolicy(site.NextName()) with
        {
            Algorithms = [SigningAlgorithm.EthereumMessage],
            Permissions = [client.May(KeyOperations.Sign)],
        };
        var key = await Ruled.CreateAsync(site.Holder, policy);
        var subject = new SigningSubject.Document(SigningAlgorithm.EthereumMessage, Hash256.Sha256(message));
        var approved = site.Grid.Approved(site.Grid.Sign(key, policy, subject, Path), message);

        await site.Holder.AskAsync(approved);
        await site.Holder.RefusesAsync(
            RefusalCode.InputMalformed,
            approved with
            {
                Document = "good evening"u8.ToArray(),
            },
            "came with the request"
        );
        await site.Holder.RefusesAsync(
            RefusalCode.CallDenied,
            new PerformCall(client.Sign(key, subject, Path).ToBytes(), [], message),
            "no rules"
        );
    }

    [Fact]
    public async Task A_root_has_a_seed_of_its_length_and_policies_that_follow_each_other()
    {
        var key = site.Holder.Inside.Key((await site.Holder.CreateKeyAsync(site.NextName())).Key);

        Refused.With(
            RefusalCode.InputMalformed,
            VaultKey.Open(key.Evidence, key.Birth, key.Policies, SecretBytes.Random(Seed.Length - 1), site.Holder.Id.Cluster),
            "a root seed has"
        );
        Refused.With(
            RefusalCode.StateConflict,
            PolicyChain.Of(key.Evidence with { Changes = [key.Evidence.Birth with { Document = key.Evidence.FirstPolicy }] })
        );
    }

    [Fact]
    public async Task Nothing_is_signed_under_a_limit_that_cant_be_counted()
    {
        var (port, now) = (site.Holder.Inside, site.Grid.Now);
        var key = await Ruled.CreateAsync(
            site.Holder,
            Ruled.Policy(site.Grid, "permit transfer to clients each 1 ETH total 100 ETH in 1d with 1 of desk")
        );
        var many = Enumerable
            .Range(0, LimitBook.Capacity)
            .Select(i =>
                KeyValuePair.Create(Hash256.Sha256(BitConverter.GetBytes(i)), new KeptTally(default, now.AddDays(1), Tally.Empty))
            );

        using (port.Showing(state => state.With(TallyBook.None.With(many, now).Value)))
            Assert.Contains("at most", port.Ask(key, Ruled.Pay(1, 1), Ruled.People(site.Grid, 2))?.Detail, StringComparison.Ordinal);
        Assert.Null(port.Ask(key, Ruled.Pay(1, 1), Ruled.People(site.Grid, 2)));
    }
}
