using VaultGrid.Grains.SharedKeys;

namespace VaultGrid.Grains.Tests.SharedKeys;

/// <summary>What a silo's shared keys take together does not grow with their number.</summary>
public sealed class ManyKeysTests
{
    private readonly ManualTime _time = new();

    [Theory, InlineData(1), InlineData(140), InlineData(1024)]
    public void Prepared_sessions_of_all_keys_fit_an_enclave_and_a_busy_key_has_its_pool(int keys)
    {
        const int Pool = 32;
        var room = new PresignRoom(_time);
        var all = Enumerable.Range(0, keys).Select(key => Hash256.Sha256(BitConverter.GetBytes(key))).ToList();
        var prepared = all.Sum(key =>
        {
            room.OnSigned(key);
            return Math.Min(Pool, room.For(key));
        });
        for (var signed = 0; signed < Pool; signed++)
            room.OnSigned(all[0]);

        Assert.InRange(prepared, 1, 1024 - Pool);
        Assert.InRange(room.For(all[0]), Pool, int.MaxValue);
    }

    [Fact]
    public void Keys_that_are_well_ask_their_holders_four_in_a_period()
    {
        var rests = new KeyRests(_time);

        var turns = Enumerable.Range(0, 1000).Select(_ => rests.TakeTurn(TimeSpan.FromSeconds(10)));

        Assert.Equal(4, turns.CountBy(period => period).Max(period => period.Value));
    }
}
