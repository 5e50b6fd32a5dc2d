using System.Security.Cryptography;
using System.Text.Json;

namespace VaultGrid.Protocols.Tests;

/// <summary>What the library said in a run, to be compared with the second implementation in <c>tests/independent/protocols</c>.</summary>
internal sealed class Transcript
{
    private readonly List<string> _lines = [];

    public void Add(string name, ReadOnlySpan<byte> value) => _lines.Add($"{name}: {Convert.ToHexStringLower(SHA256.HashData(value))}");

    /// <param name="script">The second implementation.</param>
    /// <param name="given">What it starts from: public values and seeds.</param>
    /// <param name="known">The beginning of the transcript's hash, so that both can't change together unnoticed.</param>
    public async Task AssertAsync(string script, object given, string known)
    {
        var folder = Repository.PathOf("tests", "independent", "protocols");
        var second = await Command.RunAsync("node", [script], folder, JsonSerializer.SerializeToUtf8Bytes(given));
        Assert.Equal("", second.Error);
        var lines = _lines.Order(StringComparer.Ordinal).ToList();
        Assert.Equal(second.Output.Split('\n', StringSplitOptions.RemoveEmptyEntries).Order(StringComparer.Ordinal), lines);
        Assert.Equal(known, Convert.ToHexStringLower(SHA256.HashData(System.Text.Encoding.ASCII.GetBytes(string.Join('\n', lines))))[..16]);
    }
}
