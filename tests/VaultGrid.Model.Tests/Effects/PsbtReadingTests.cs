using VaultGrid.Crypto;
using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Model.Effects;
using VaultGrid.Model.Rules;

namespace VaultGrid.Model.Tests.Effects;

/// <summary>What people and rules are told of a PSBT, and what no account signs.</summary>
public sealed class PsbtReadingTests : IDisposable
{
    private const ulong Million = 1_000_000;

    private readonly TestWallet _ours = new(1),
        _theirs = new(2);

    public static TheoryData<BitcoinAccountType, uint, bool> Wallets()
    {
        var data = new TheoryData<BitcoinAccountType, uint, bool>();
        foreach (var type in BitcoinAccountTypes.OfOneKey)
        {
            data.Add(type, 0, false);
            data.Add(type, 2, true);
        }

        return data;
    }

    [Theory, MemberData(nameof(Wallets))]
    public void Every_input_of_the_account_is_signed_and_the_transaction_comes_out_whole(
        BitcoinAccountType type,
        uint version,
        bool relative
    )
    {
        using var wallet = new TestWallet(3, type, coin: 1);
        var psbt = new PsbtDraft()
            .Spend(wallet, 5, Million, relative: relative)
            .Spend(wallet, 5, Million, relative: relative)
            .Spend(wallet, 7, Million, relative: relative)
            .Pay(_theirs.Script(0, 0), 2 * Million)
            .Return(wallet, 1, 4, 990_000)
            .Build(version);
        var reading = PsbtReading.Of(psbt, wallet.Account).Value;

        Assert.Equal([5, 5, 7], reading.Parts.Select(part => (int)part.Path.Steps[^1]));
        Assert.All(reading.Parts, part => Assert.True(part.Path.StartsWith(wallet.Account.Path)));
        Assert.Equal("bitcoin:testnet", reading.Chain);
        Assert.Equal(10_000UL, reading.Fee);
        Assert.Equal(psbt.Inputs.Select(input => input.Spends.Spends.ToString()), reading.Spends);
        Assert.Empty(reading.Warnings);

        var signed = psbt.WithSignatures(reading.Parts.Select(wallet.Sign)).Value;
        var transaction = signed.ToTransaction().Value;
        Assert.Equal(psbt.Transaction.Id == transaction.Id, type is not (BitcoinAccountType.P2pkh or BitcoinAccountType.P2shP2wpkh));
        Assert.Equal(RefusalCode.InputUnsupported, PsbtReading.Of(signed.Finalized(), wallet.Account).Refusal?.Code);
    }

    [Theory, MemberData(nameof(Wallets))]
    public void Imported_account_at_m_signs_what_it_signed_at_its_old_path_but_for_taproot(
        BitcoinAccountType type,
        uint version,
        bool relative
    )
    {
        using var wallet = new TestWallet(3, type);
        var psbt = new PsbtDraft()
            .Spend(_theirs, 1, Million)
            .Spend(wallet, 5, Million, relative: relative)
            .Pay(_theirs.Script(0, 0), Million)
            .Return(wallet, 1, 4, 990_000)
            .Build(version);
        var before = PsbtReading.Of(psbt, wallet.Account).Value;
        var root = ExtendedPublicKey.Root(wallet.Account.Key.PublicKey, wallet.Account.Key.ChainCode);
        var after = PsbtReading.Of(psbt, DerivationPath.Master, root);

        if (type == BitcoinAccountType.P2tr)
        {
            Assert.Equal(RefusalCode.InputUnsupported, after.Refusal?.Code);
            return;
        }

        Assert.Equal(("m/0/5", before.Parts[0].Digest), (Assert.Single(after.Value.Parts).Path.ToString(), after.Value.Parts[0].Digest));
        Assert.Equal("m/1/4", Assert.Single(after.Value.Returns).ToString());
        Assert.Equal(before.Effects.Select(effect => effect.Text), after.Value.Effects.Select(effect => effect.Text));
    }

    [Fact]
    public void A_taproot_key_may_be_named_by_the_output_that_it_makes()
    {
        using var wallet = new TestWallet(3, BitcoinAccountType.P2tr);
        byte[] Output(uint branch, uint index) => [.. TaprootOutput.Of(wallet.Key(branch, index).ToXOnly()).Key.Bytes];
        var reading = PsbtReading
            .Of(
                new PsbtDraft()
                    .Spend(wallet, 5, Million, change: fields => fields[0] = ([0x16, .. Output(0, 5)], fields[0].Value))
                    .Pay(_theirs.Script(0, 0), 500_000)
                    .Build(),
                wallet.Account
            )
            .Value;
        Assert.Equal("m/86'/0'/0'/0/5", Assert.Single(reading.Parts).Path.ToString());
    }

    [Fact]
    public void Payments_are_shown_whole_and_proven_change_is_none()
    {
        var reading = Read(
            new PsbtDraft().Spend(_ours, 0, 100 * Million).Pay(_theirs.Script(0, 3), 50 * Million).Return(_ours, 1, 0, 49_990_000)
        );
        var effect = Assert.Single(reading.Effects);
        Assert.Equal(
            (EffectKind.Transfer, "bitcoin:mainnet", Effect.Coin, _theirs.Address(0, 3)),
            (effect.Kind, effect.Chain, effect.Asset, effect.Beneficiary)
        );
        Assert.Equal(50 * Million, effect.Amount);
        Assert.Equal($"pays 0.5 BTC to {_theirs.Address(0, 3)}", effect.Text);
        Assert.Equal(10_000UL, reading.Fee);
    }

    [Fact]
    public void A_receiving_address_of_the_account_is_a_payment()
    {
        var effect = Assert.Single(Read(new PsbtDraft().Spend(_ours, 0, Million).Return(_ours, 0, 9, 999_000)).Effects);
        Assert.Equal(
            ("self", $"pays 0.00999 BTC to the account's own address {_ours.Address(0, 9)} (m/84'/0'/0'/0/9)"),
            (effect.Beneficiary, effect.Text)
        );
    }

    [Fact]
    public void Coins_that_are_only_gathered_have_an_effect_too()
    {
        var effect = Assert.Single(
            Read(new PsbtDraft().Spend(_ours, 0, Million).Spend(_ours, 1, Million).Return(_ours, 1, 0, 1_999_000)).Effects
        );
        Assert.Equal((0UL, "self"), (effect.Amount, effect.Beneficiary));
        Assert.Contains(_ours.Address(1, 0), effect.Text, StringComparison.Ordinal);
    }

    [Fact]
    public void Change_that_is_not_the_accounts_is_refused()
    {
        var strangers = _theirs.Script(0, 0);
        Refused("said to return", new PsbtDraft().Spend(_ours, 0, Million).Return(_ours, 1, 0, 990_000, really: strangers));
        Refused(
            "said to return",
            new PsbtDraft().Spend(_ours, 0, Million).Return(_ours, 1, 0, 990_000, really: strangers, key: _theirs.Key(0, 0))
        );
        Refused(
            "said to return",
            new PsbtDraft().Spend(_ours, 0, Million).Return(_ours, 1, 0, 990_000, really: LockingScript.P2pkh(_ours.Key(1, 0)))
        );
        Refused("beyond index", new PsbtDraft().Spend(_ours, 0, Million).Return(_ours, 1, 1_000_001, 990_000));
    }

    [Fact]
    public void A_script_is_nobodys_address_whatever_its_bytes_are()
    {
        // As a script an address of Ethereum that begins with 0x13 is 19 bytes and nothing else: whoever comes first may spend the coins.
        const string Client = "0x1352908400098527886E0F7030069857D2E4169E";
        var script = LockingScript.Of(Convert.FromHexString(Client.AsSpan(2)));
        var reading = Read(new PsbtDraft().Spend(_ours, 0, Million).Pay(script, 990_000));
        Assert.Contains(script.ToString(), Assert.Single(reading.Effects).Text, StringComparison.Ordinal);
        var rules = PolicyRules.Create([PolicyRule.Understand($"permit transfer to {Client.ToLowerInvariant()}").Value], [], [], []).Value;
        Assert.IsType<Judgement.Unpermitted>(rules.Judge(reading, null, 1));
    }

    [Fact]
    public void No_more_keys_are_derived_for_an_input_than_its_script_has()
    {
        PsbtDraft Behind(TestWallet others, int count) =>
            new PsbtDraft()
                .Spend(_ours, 0, Million, change: fields =>
                {
                    uint[] account = [.. others.Account.Path.Steps];
                    byte[] origin = [.. fields[0].Value[..4], .. account.SelectMany(BitConverter.GetBytes), .. fields[0].Value[^8..]];
                    for (var i = 0; i < count; i++)
                        fields.Insert(0, ([0x06, .. _theirs.Key(0, (uint)i).Compressed], origin));
                })
                .Pay(_theirs.Script(0, 0), 990_000);
        using var legacy = new TestWallet(3, BitcoinAccountType.P2pkh);
        Assert.Single(Read(Behind(_ours, 1)).Parts);
        Assert.Single(Read(Behind(legacy, 30)).Parts);
        Refused("no input of the PSBT", Behind(_ours, 2));
    }

    [Fact]
    public void Somebody_elses_account_at_the_same_path_is_paid()
    {
        var reading = Read(new PsbtDraft().Spend(_ours, 0, Million).Return(_theirs, 1, 0, 990_000));
        Assert.Equal(_theirs.Address(1, 0), Assert.Single(reading.Effects).Beneficiary);
    }

    [Fact]
    public void Amounts_need_proof_where_a_lie_could_raise_the_fee()
    {
        _ = Read(new PsbtDraft().Spend(_ours, 0, Million, proven: false).Pay(_theirs.Script(0, 0), 990_000));
        Refused(
            "nothing proves what input 1",
            new PsbtDraft().Spend(_ours, 0, Million).Spend(_ours, 1, Million, proven: false).Pay(_theirs.Script(0, 0), 1_990_000)
        );

        // The account's own input, passed off as somebody else's.
        Refused(
            "nothing proves what input 1",
            new PsbtDraft()
                .Spend(_ours, 0, Million)
                .Spend(_ours, 1, Million, proven: false, change: fields => fields.RemoveAt(0))
                .Pay(_theirs.Script(0, 0), 1_990_000)
        );

        // Taproot's signatures cover all amounts.
        using var taproot = new TestWallet(4, BitcoinAccountType.P2tr);
        var draft = new PsbtDraft()
            .Spend(taproot, 0, Million, proven: false)
            .Spend(taproot, 1, Million, proven: false)
            .Pay(_theirs.Script(0, 0), 1_990_000);
        Assert.Empty(PsbtReading.Of(draft.Build(), taproot.Account).Value.Warnings);

        // That an input is taproot is itself only said, and the account's signature doesn't cover it.
        PsbtDraft Mixed(bool proven) =>
            new PsbtDraft().Spend(_ours, 0, Million).Spend(taproot, 1, Million, proven).Pay(_theirs.Script(0, 0), 1_990_000);
        Refused("nothing proves what input 1", Mixed(proven: false));
        Assert.Single(Read(Mixed(proven: true)).Parts);
        Assert.Contains("may be this key's", Assert.Single(Read(Mixed(proven: true)).Warnings), StringComparison.Ordinal);
    }

    [Fact]
    public void What_contradicts_itself_is_refused()
    {
        Refused(
            "isn't what the previous transaction says",
            new PsbtDraft().Spend(_ours, 0, Million, change: fields => fields[2].Value[0]++).Pay(_theirs.Script(0, 0), 990_000)
        );
        Refused(
            "its previous transaction is",
            new PsbtDraft().Spend(_ours, 0, Million, change: fields => fields[1].Value[10]++).Pay(_theirs.Script(0, 0), 990_000)
        );
        Refused(
            "doesn't say what it spends",
            new PsbtDraft().Spend(_ours, 0, Million, change: fields => fields.RemoveRange(1, 2)).Pay(_theirs.Script(0, 0), 990_000)
        );
        Refused("twice", new PsbtDraft().Spend(_ours, 0, Million).SpendAgain().Pay(_theirs.Script(0, 0), 1_990_000));
        Refused("pays more than it spends", new PsbtDraft().Spend(_ours, 0, Million).Pay(_theirs.Script(0, 0), Million + 1));
        Refused("no input of", new PsbtDraft().Spend(_theirs, 0, Million).Pay(_ours.Script(0, 0), 990_000));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(0x81)]
    [InlineData(0x101)]
    public void Signatures_that_cover_less_than_everything_are_refused(int type) =>
        Refused(
            "only ALL",
            new PsbtDraft()
                .Spend(_ours, 0, Million, change: fields => fields.Add(([0x03], BitConverter.GetBytes(type))))
                .Pay(_theirs.Script(0, 0), 990_000)
        );

    [Theory]
    [InlineData(100_000_000, 1_000_000, null)]
    [InlineData(100_000_000, 5_100_000, "5 % of what is paid: more than 5 %")]
    [InlineData(50_000_000, 5_100_000, "10 % of what is paid: more than 10 %")]
    [InlineData(5_000_000_000, 10_000_001, "more than 0.1 BTC")]
    public void High_fees_are_told(ulong paid, ulong fee, string? warning)
    {
        var reading = Read(
            new PsbtDraft().Spend(_ours, 0, paid + fee + Million).Pay(_theirs.Script(0, 0), paid).Return(_ours, 1, 0, Million)
        );
        if (warning is null)
            Assert.Empty(reading.Warnings);
        else
            Assert.Contains(warning, Assert.Single(reading.Warnings), StringComparison.Ordinal);
    }

    [Fact]
    public void Dust_data_and_lost_coins_are_told()
    {
        var data = LockingScript.Of((byte[])[0x6A, 0x02, 0x68, 0x69]);
        var reading = Read(
            new PsbtDraft()
                .Spend(_ours, 0, Million)
                .Pay(_theirs.Script(0, 0), 900_000)
                .Pay(data, 0)
                .Pay(data, 50_000)
                .Return(_ours, 1, 0, 293)
        );
        Assert.Equal(
            [EffectKind.Transfer, EffectKind.Call, EffectKind.Call, EffectKind.Transfer],
            reading.Effects.Select(effect => effect.Kind)
        );
        Assert.Equal("writes data that other protocols may act on: 0x6a026869", reading.Effects[1].Text);
        Assert.Null(reading.Effects[3].Beneficiary);
        Assert.StartsWith("0.0005 BTC are destroyed", reading.Warnings[0], StringComparison.Ordinal);
        Assert.Equal(reading.Warnings[0], Assert.Single(reading.Losses));
        Assert.Contains("293 satoshi", reading.Warnings[^1], StringComparison.Ordinal);
    }

    [Fact]
    public void An_address_of_zeros_is_a_loss()
    {
        var zeros = BitcoinAddress.Parse("1111111111111111111114oLvT2").Value.Script;

        var reading = Read(new PsbtDraft().Spend(_ours, 0, Million).Pay(zeros, 999_000));

        Assert.StartsWith("0.00999 BTC go to an address of zeros", Assert.Single(reading.Losses), StringComparison.Ordinal);
    }

    [Fact]
    public void Data_that_is_a_text_shows_its_words()
    {
        var data = LockingScript.Of((byte[])[0x6A, 10, .. "invoice 18"u8]);
        var reading = Read(new PsbtDraft().Spend(_ours, 0, Million).Pay(data, 0).Return(_ours, 1, 0, 999_000));
        Assert.EndsWith("which reads \"invoice 18\"", Assert.Single(reading.Effects).Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(new uint[] { 0, 0 }, new uint[] { 0, 0 }, 0u)]
    [InlineData(new uint[] { 100, 200 }, new uint[] { 0, 0 }, 200u)]
    [InlineData(new uint[] { 100, 0 }, new uint[] { 1_700_000_000, 1_600_000_000 }, 1_700_000_000u)]
    [InlineData(new uint[] { 100, 200 }, new uint[] { 1_700_000_000, 1_600_000_000 }, 200u)]
    [InlineData(new uint[] { 100, 0 }, new uint[] { 0, 1_600_000_000 }, null)]
    public void The_lock_time_of_version_2_is_what_all_inputs_can_do_with(uint[] heights, uint[] times, uint? expected)
    {
        var draft = new PsbtDraft().Pay(_theirs.Script(0, 0), Million);
        foreach (var (height, time) in heights.Zip(times))
        {
            draft.Spend(_ours, 0, Million, change: fields =>
            {
                if (time > 0)
                    fields.Add(([0x11], BitConverter.GetBytes(time)));
                if (height > 0)
                    fields.Add(([0x12], BitConverter.GetBytes(height)));
            });
        }

        Assert.Equal(expected, Psbt.Parse(draft.ToBytes(2)).Is(out var psbt, out _) ? psbt.Transaction.LockTime : null);
        if (heights[0] > 0)
            Assert.Contains("no place in version 0", Psbt.Parse(draft.ToBytes(0)).Refusal?.Detail, StringComparison.Ordinal);
    }

    [Fact]
    public void What_nodes_would_not_pass_on_is_not_signed()
    {
        using var wallet = new TestWallet(1, BitcoinAccountType.P2pkh);
        var draft = new PsbtDraft().Pay(_theirs.Script(0, 0), Million);
        for (var i = 0; i < 660; i++)
            draft.Spend(wallet, 0, Million + (ulong)i);
        Assert.Equal(660, PsbtReading.Of(draft.Build(), wallet.Account).Value.Parts.Length);
        for (var i = 0; i < 20; i++)
            draft.Spend(wallet, 0, Million - (ulong)i);
        Assert.Equal(RefusalCode.InputTooLarge, PsbtReading.Of(draft.Build(), wallet.Account).Refusal?.Code);
    }

    [Fact]
    public void Accounts_know_their_type_and_network_by_their_path()
    {
        using var taproot = new TestWallet(1, BitcoinAccountType.P2tr, coin: 1);
        Assert.Equal((BitcoinAccountType.P2tr, BitcoinNetwork.Testnet), (taproot.Account.Type, taproot.Account.Network));
        Assert.Equal("bitcoin:regtest", taproot.Account.On(BitcoinNetwork.Regtest).Chain);
        Assert.Equal(
            RefusalCode.InputUnsupported,
            BitcoinAccount.Of(DerivationPath.Parse("m/44'/60'/0'").Value, taproot.Account.Key).Refusal?.Code
        );
        Assert.Equal(
            RefusalCode.InputMalformed,
            BitcoinAccount.Of(DerivationPath.Parse("m/86'/1'/1'").Value, taproot.Account.Key).Refusal?.Code
        );
    }

    public void Dispose()
    {
        _ours.Dispose();
        _theirs.Dispose();
    }

    private SigningReading Read(PsbtDraft draft) => PsbtReading.Of(draft.Build(), _ours.Account).Value;

    private void Refused(string why, PsbtDraft draft) =>
        Assert.Contains(why, PsbtReading.Of(draft.Build(), _ours.Account).Refusal?.Detail, StringComparison.Ordinal);
}
