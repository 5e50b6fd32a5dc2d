using System.Text;

namespace VaultGrid.Model.Tests;

/// <summary>The member <c>devices</c> of requests for shared keys.</summary>
public sealed class NamedHoldersFormatTests
{
    [Theory]
    [InlineData("create-key-generated", 4)]
    [InlineData("reshare-key", 7)]
    public void Devices_stand_before_the_expiry_and_change_nothing_else(string sample, int holders)
    {
        var keys = Enumerable.Range(1, holders).Select(place => $"0x{place:x64}").ToList();
        var frozen = With(sample, keys);

        var request = RequestDocument.Parse(Encoding.UTF8.GetBytes(frozen)).Value.Request;

        var devices = (request as GenerateKeyRequest)?.Devices ?? ((ReshareKeyRequest)request).Devices!;
        Assert.Equal(keys, devices.Keys.Select(key => key.ToString()));
        Assert.Equal(frozen, RequestSamples.Json(request));
    }

    [Theory]
    [InlineData(1, 2, 3)]
    [InlineData(1, 2, 3, 3)]
    [InlineData(1, 2, 3, 4, 5)]
    public void Devices_that_are_not_one_for_each_holder_are_refused(params int[] keys)
    {
        var json = With("create-key-generated", keys.Select(key => $"0x{key:x64}"));

        Assert.Equal(RefusalCode.RequestMalformed, RequestDocument.Parse(Encoding.UTF8.GetBytes(json)).Refusal?.Code);
    }

    private static string With(string sample, IEnumerable<string> keys) =>
        RequestSamples
            .Json(RequestSamples.All[sample])
            .Replace("\"expires\"", $"\"devices\":[\"{string.Join("\",\"", keys)}\"],\"expires\"", StringComparison.Ordinal);
}
