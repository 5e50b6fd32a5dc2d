using VaultGrid.Crypto;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Model.Tests.Certificates;

/// <summary>Nothing that the thief of a CA's key has put into a set keeps out the successor, or outlasts it.</summary>
public class SuccessionTests
{
    private static readonly ForgedGrid Old = ForgedGrid.Shared;
    private static readonly ForgedGrid New = new();
    private static readonly DateTimeOffset Start = ForgedGrid.Start;
    private static readonly DateTimeOffset Theft = Start.AddDays(1);
    private static readonly DateTimeOffset End = Start.AddDays(2);

    private static AuthorityBundle NewRootWithItsEnding =>
        ForgedGrid.Bundle(
            [.. Old.Authorities, .. New.Authorities],
            [New.Root.List(2, End, (Old.Root.Serial, End)), .. New.Authorities.Skip(1).Select(ca => ca.List(2, End))]
        );

    [Fact]
    public void Both_roots_count_until_the_later_one_revokes_the_earlier()
    {
        var both = Add(Old.Trusted.PinNext(New.Root.Der).Value, New.Trusted.ToBundle());
        Assert.Equal((null, null), (Now(Old.Admin, both), Now(New.Admin, both)));

        var ended = TrustedAuthorities.Restore(Add(both, NewRootWithItsEnding).ToBytes()).Value;
        Assert.Equal((RefusalCode.CertificateRevoked, null), (Now(Old.Admin, ended), Now(New.Admin, ended)));
        Assert.Equal((null, RefusalCode.CertificateRevoked), (AsOf(Old.Admin, ended, Theft), AsOf(Old.Admin, ended, End)));
    }

    [Fact]
    public void Earlier_root_cannot_revoke_the_later()
    {
        var both = Add(Old.Trusted.PinNext(New.Root.Der).Value, New.Trusted.ToBundle());
        var attacked = Add(both, ForgedGrid.Lists(Old.Root.List(2, Theft, (New.Root.Serial, Theft), (New.AdminCa.Serial, Theft))));
        Assert.Null(Now(New.Admin, attacked));
    }

    [Fact]
    public void Bundle_pins_no_root()
    {
        Assert.Equal(RefusalCode.CertificateUntrusted, Old.Trusted.TryAdd(NewRootWithItsEnding, ForgedGrid.Now).Refusal?.Code);

        var weekly = NewRootWithItsEnding with { Lists = NewRootWithItsEnding.Lists.Add(Old.AdminCa.List(2, Theft)) };
        var taken = Add(Old.Trusted, Old.Trusted.WithoutOtherRoots(weekly));
        Assert.Equal([Old.Root.Parsed], taken.Roots);
        Assert.Equal(2ul, taken.ListNumber(CertificateRole.AdminCa, null, ForgedGrid.Now));
    }

    [Fact]
    public void Trusted_file_adds_later_roots_and_no_earlier_one()
    {
        var file = ForgedGrid.Bundle([Old.Root, New.Root]);
        Assert.Equal([Old.Root.Parsed, New.Root.Parsed], Old.Pinned.PinLaterRoots(file).Value.Roots);
        Assert.Equal([New.Root.Parsed], New.Pinned.PinLaterRoots(file).Value.Roots);
    }

    [Fact]
    public void Old_root_cannot_be_pinned_again() =>
        Assert.Equal(RefusalCode.CertificateKey, Old.Pinned.PinNext(New.Root.Der).Value.PinNext(Old.Root.Der).Refusal?.Code);

    [Fact]
    public void Backdated_revocations_spoil_no_evidence_once_their_CA_has_ended()
    {
        var stolen = Add(
            Old.Trusted,
            ForgedGrid.Lists(Old.AdminCa.List(2, Start, (Old.Admin.Serial, Start)), Old.Root.List(2, Theft, (Old.DeviceCa.Serial, Start)))
        );
        Assert.Equal(
            (RefusalCode.CertificateRevoked, RefusalCode.CertificateRevoked),
            (AsOf(Old.Admin, stolen, Theft), AsOf(Old.Device, stolen, Theft))
        );

        var replaced = Add(stolen.PinNext(New.Root.Der).Value, NewRootWithItsEnding);
        Assert.Equal((null, null), (AsOf(Old.Admin, replaced, Theft), AsOf(Old.Device, replaced, Theft)));
    }

    [Fact]
    public void Forked_list_of_a_stolen_CA_does_not_refuse_the_bundle_that_ends_it()
    {
        var stolen = Add(Old.Trusted, ForgedGrid.Lists(Old.ClusterOne.List(2, Theft, (Old.Device.Serial, Theft))));
        var ending = ForgedGrid.Lists(Old.ClusterOne.List(3, Theft), Old.Root.List(2, End, (Old.DeviceCa.Serial, End)));
        Assert.Equal(End, Add(stolen, ending).EndedSince(Old.ClusterOne.Parsed));
    }

    [Fact]
    public void Stolen_root_that_certifies_the_keys_of_its_successors_does_not_keep_them_out()
    {
        var squatters = new[] { New.Root, New.AdminCa, New.Admin }.Select((victim, i) => Squatter(victim, 10 + (uint)i));
        var twin = new ForgedCertificate(Old.AdminCa.Identity, Old.Root, Start) { Key = New.RelayCa.Key };
        var stolen = Add(Old.Trusted, ForgedGrid.Bundle([.. squatters, twin]));

        var replaced = Add(stolen.PinNext(New.Root.Der).Value, NewRootWithItsEnding);
        Assert.All(New.Leafs, leaf => Assert.Null(Now(leaf, replaced)));
        Assert.Equal(replaced.ToBytes(), TrustedAuthorities.Restore(replaced.ToBytes()).Value.ToBytes());
    }

    [Fact]
    public void Stolen_device_CA_that_certifies_the_key_of_an_administrator_locks_nobody_out_for_good()
    {
        var stolen = Add(Old.Trusted, ForgedGrid.Bundle([Squatter(Old.Admin, 9)]));
        Assert.Equal(RefusalCode.CertificateKey, Now(Old.Admin, stolen));
        Assert.Null(Now(Old.Admin, Add(stolen, ForgedGrid.Lists(Old.Root.List(2, End, (Old.DeviceCa.Serial, End))))));
    }

    [Fact]
    public void Stolen_device_CA_cannot_use_up_the_room_of_its_successor()
    {
        var stolen = Add(Old.Trusted, ForgedGrid.Bundle([ForgedGrid.Under(Old.DeviceCa, Old.ClusterOne.Identity)]));
        var successor = ForgedGrid.Under(Old.Root, Old.DeviceCa.Identity);
        Assert.Null(
            stolen.TryAdd(ForgedGrid.Bundle([successor, ForgedGrid.Under(successor, Old.ClusterOne.Identity)]), ForgedGrid.Now).Refusal
        );
    }

    [Fact]
    public void CA_that_has_ended_cannot_make_the_set_grow_without_end()
    {
        var set = Add(Old.Trusted, ForgedGrid.Lists(Old.Root.List(2, End, (Old.DeviceCa.Serial, End))));
        var filler = Enumerable.Range(0, 2000).Select(i => ((byte[])[0x22, .. BitConverter.GetBytes(i)], Start)).ToArray();
        for (var round = 0; round < 20; round++)
        {
            var junk = ForgedGrid.Under(Old.DeviceCa, Old.ClusterOne.Identity);
            set = Add(set, ForgedGrid.Bundle([junk], junk.List(1, Theft, filler)));
        }

        Assert.InRange(set.ToBytes().Length, 0, 300 << 10);
    }

    [Fact]
    public void CAs_for_which_there_is_no_room_do_not_refuse_the_bundle()
    {
        var ended = Add(Old.Trusted.PinNext(New.Root.Der).Value, NewRootWithItsEnding);
        var junk = Enumerable.Range(0, 600).Select(_ => ForgedGrid.Under(Old.Root, Old.DeviceCa.Identity)).ToList();
        var below = ForgedGrid.Under(junk[^1], Old.ClusterOne.Identity);

        var set = Add(ended, ForgedGrid.Bundle([.. junk, below], below.List(1, Theft), New.AdminCa.List(3, End)));

        Assert.DoesNotContain(below.Parsed, set.Authorities);
        Assert.Equal(3ul, set.ListNumber(CertificateRole.AdminCa, null, ForgedGrid.Now));
    }

    [Fact]
    public void List_number_is_the_lower_of_a_CA_and_its_successor()
    {
        var successor = ForgedGrid.Under(Old.Root, Old.AdminCa.Identity);
        var both = Add(Old.Trusted, ForgedGrid.Bundle([successor], successor.List(5, Theft), Old.AdminCa.List(4, Theft)));
        Assert.Equal(4ul, both.ListNumber(CertificateRole.AdminCa, null, ForgedGrid.Now));

        var ended = Add(both, ForgedGrid.Lists(Old.Root.List(2, End, (Old.AdminCa.Serial, End))));
        Assert.Equal(5ul, ended.ListNumber(CertificateRole.AdminCa, null, ForgedGrid.Now));
    }

    [Fact]
    public void Bundle_dated_ahead_is_refused()
    {
        var ahead = Theft.AddSeconds(1);
        Assert.Null(ForgedGrid.Lists(Old.RelayCa.List(2, Theft)).CheckDates(Theft).Refusal);
        Assert.Equal(RefusalCode.RevocationsMalformed, ForgedGrid.Lists(Old.RelayCa.List(2, ahead)).CheckDates(Theft).Refusal?.Code);
        var authority = new ForgedCertificate(Old.ClusterOne.Identity, Old.DeviceCa, ahead);
        Assert.Equal(RefusalCode.CertificateExpired, ForgedGrid.Bundle([authority]).CheckDates(Theft).Refusal?.Code);
    }

    [Fact]
    public void Pins_hash_covers_the_roots_where_there_are_several()
    {
        var admins = Hash256.Sha256("admins"u8);
        var both = TrustedAuthorities.PinRoots([.. Old.Root.Der, .. New.Root.Der]).Value;
        Assert.Equal(admins, DeviceRequest.PinsHashOf(admins, Old.Pinned));
        Assert.Equal(
            Hash256.Sha256([.. "VaultGrid/v1/provisioning-pins\0"u8, .. admins.AsSpan(), .. Old.Root.Der, .. New.Root.Der]),
            DeviceRequest.PinsHashOf(admins, both)
        );
    }

    private static ForgedCertificate Squatter(ForgedCertificate victim, uint cluster) =>
        new(CertificateIdentity.ClusterAuthority(new ClusterId(cluster)), Old.DeviceCa, Start) { Key = victim.Key };

    private static TrustedAuthorities Add(TrustedAuthorities set, AuthorityBundle bundle) => set.TryAdd(bundle, ForgedGrid.Now).Value;

    private static RefusalCode? Now(ForgedCertificate leaf, TrustedAuthorities set) =>
        ChainVerifier.Verify(leaf.Parsed, leaf.Identity.Role, set, ForgedGrid.Now).Refusal?.Code;

    private static RefusalCode? AsOf(ForgedCertificate leaf, TrustedAuthorities set, DateTimeOffset time) =>
        ChainVerifier.VerifyAsOf(leaf.Parsed, leaf.Identity.Role, set, time).Refusal?.Code;
}
