namespace VaultGrid.Enclave.Tests;

/// <summary>The section of store format 8, byte for byte.</summary>
public sealed class SteadySectionTests(HolderSite site) : IClassFixture<HolderSite>
{
    private const string TagAndOneKey = "5661756c74477269642f76312f7374656164792d686f6c6465727300" + "00000001";

    [Fact]
    public async Task A_key_is_in_it_from_its_first_refresh_on()
    {
        var born = await site.Generate().RunAsync();
        Assert.Empty(SteadySection.Write(Ring()));

        await site.Refresh(born).RunAsync();
        Assert.Equal(Section("0000000000000000"), SteadySection.Write(Ring()));
        Assert.Equal(8u, StoreFormat.For(site.Holder.Inside.State));

        var read = SteadySection.Read(Section("000000006553f100"), Ring()).Value;
        Assert.Equal(DateTimeOffset.FromUnixTimeSeconds(1_700_000_000), read.Find(born.Key).Value.Shared.SteadySince);
        Refused.With(RefusalCode.StoreTampered, SteadySection.Read(Section("0000000000000000"), KeyRing.Empty), "no share");
        Refused.With(RefusalCode.StoreTampered, SteadySection.Read(Section("00000000"), Ring()), "steady holders");

        KeyRing Ring() => KeyRing.Empty.With(site.Holder.Inside.Key(born.Key));

        byte[] Section(string time) => [.. Convert.FromHexString(TagAndOneKey), .. born.Key.AsSpan(), .. Convert.FromHexString(time)];
    }
}
