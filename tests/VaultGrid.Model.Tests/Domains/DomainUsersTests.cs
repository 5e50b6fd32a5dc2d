using VaultGrid.Crypto;
using VaultGrid.Model.Certificates;
using VaultGrid.Model.Tests.Trusts;

namespace VaultGrid.Model.Tests.Domains;

public sealed class DomainUsersTests
{
    private static readonly TrustGrid Grid = TrustGrid.Shared;
    private static readonly TrustBody Trust = Grid.First().Body;
    private static readonly DomainUser Keeper = new(Filled(0xaa), DomainUsers.AllOperations);
    private static readonly DomainUser Writer = new(Filled(0xbb), DomainOperations.Encrypt);
    private static readonly DomainUsers Both = DomainUsers.Of(Writer, Keeper).Value;

    private static readonly string BothHex = $"00000002{Hex(0xaa)}1e{Hex(0xbb)}02";

    [Fact]
    public void Keys_with_users_have_frozen_bytes()
    {
        var terms = new DomainTerms(new DomainId(Guid.Empty), Filled(1), Filled(2), Revision: 3, "") { Origin = Filled(4), Users = Both };
        var master = new DomainMaster(1, MasterKeyKind.Aes256, default, new byte[] { 5 });
        var frozen =
            $"02{Hex(0)[..32]}{Hex(1)}{Hex(2)}000000000000000300000000{Hex(4)}{BothHex}"
            + "000000010000000101000000000000000105"
            + $"00000001{Hex(6)}0000000107";

        var keys = DomainKeys.Create(terms, [master], [new DomainToken(Filled(6), new byte[] { 7 })]).Value;

        Assert.Equal(frozen, Convert.ToHexStringLower(keys.Bytes.Span));
        Assert.Equal(terms, DomainKeys.Parse(Convert.FromHexString(frozen)).Value.Terms);
    }

    [Fact]
    public void Parameters_with_users_have_frozen_bytes()
    {
        (DomainParameters Parameters, string Frozen)[] forms =
        [
            (
                new DomainParameters.Create(MasterKeyKind.Aes256, "", Filled(1), Filled(2)) { Users = Both },
                $"01080100000000{Hex(1)}{Hex(2)}"
            ),
            (new DomainParameters.Rotate(Filled(1), Filled(2), NewMaster: true, 3) { Users = Both }, $"0109{Hex(1)}{Hex(2)}0100000003"),
        ];
        foreach (var (parameters, frozen) in forms)
        {
            Assert.Equal(frozen + BothHex, Convert.ToHexStringLower(parameters.ToBytes()));
            Assert.Equal(parameters, DomainParameters.Parse(Convert.FromHexString(frozen + BothHex)).Value);
        }
    }

    [Fact]
    public void List_out_of_order_is_refused()
    {
        var bytes = Convert.FromHexString($"0109{Hex(1)}{Hex(2)}010000000300000002{Hex(0xbb)}02{Hex(0xaa)}1e");

        Assert.Equal(RefusalCode.CallMalformed, DomainParameters.Parse(bytes).Refusal?.Code);
    }

    [Fact]
    public void Unusable_lists_are_refused()
    {
        DomainUser[][] lists =
        [
            [],
            [Writer],
            [Keeper, Keeper],
            [Keeper, Writer with { Operations = DomainOperations.None }],
            [Keeper, Writer with { Operations = DomainOperations.Create }],
            [.. Enumerable.Range(0, DomainUsers.Limit + 1).Select(i => Keeper with { Key = Hash256.Sha256(BitConverter.GetBytes(i)) })],
        ];

        Assert.All(lists, list => Assert.Equal(RefusalCode.InputMalformed, DomainUsers.Of(list).Refusal?.Code));
    }

    [Fact]
    public void Rotation_keeps_the_origin_and_unless_asked_the_users()
    {
        var keys = Create(Both);
        var alone = DomainUsers.Of(Keeper).Value;

        var (same, changed) = (Rotate(keys, users: null).Value, Rotate(keys, alone).Value);

        Assert.Equal((Both, alone), (same.Users, changed.Users));
        Assert.Null(DomainRules.CheckSuccession(keys, same).Refusal);
        Assert.Null(DomainRules.CheckSuccession(keys, changed).Refusal);
    }

    [Fact]
    public void Domain_of_the_same_id_and_users_is_no_successor()
    {
        var keys = Create(Both);

        Assert.Equal(RefusalCode.DomainInvalid, DomainRules.CheckSuccession(keys, Rotate(Create(Both), null).Value).Refusal?.Code);
        Assert.Equal(RefusalCode.DomainInvalid, DomainRules.CheckSuccession(keys, Rotate(Create(null), null).Value).Refusal?.Code);
    }

    [Fact]
    public void First_list_needs_a_new_master_key()
    {
        var keys = Create(users: null);

        Assert.Equal(RefusalCode.DomainUse, Rotate(keys, Both).Refusal?.Code);
        Assert.Null(DomainRules.CheckSuccession(keys, Rotate(keys, Both, newMaster: true).Value).Refusal);
    }

    private static DomainKeys Create(DomainUsers? users) =>
        DomainVault.Create(new DomainId(Guid.Empty), Trust.Hash, Trust, MasterKeyKind.Aes256, "", users);

    private static Outcome<DomainKeys> Rotate(DomainKeys keys, DomainUsers? users, bool newMaster = false) =>
        DomainVault.Rotate(keys, Grid.WrapKeys[0], 0, Trust, newMaster, oldest: 0, users);

    private static Hash256 Filled(byte value) => new(Enumerable.Repeat(value, Hash256.Length).ToArray());

    private static string Hex(byte value) => Convert.ToHexStringLower(Filled(value).ToArray());
}
