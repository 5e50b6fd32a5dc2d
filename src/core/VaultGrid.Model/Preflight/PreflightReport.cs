using System.Buffers;
using System.Text;
using System.Text.Json;

namespace VaultGrid.Model.Preflight;

/// <summary>The output of <c>preflight</c>, which is the same for enclave, silo and relay.</summary>
/// <param name="checks">The checks, in the order in which they were made.</param>
public sealed class PreflightReport(IReadOnlyList<PreflightCheck> checks)
{
    /// <summary>1 if a check failed, else 0.</summary>
    public int ExitCode => Worst == PreflightStatus.Failed ? 1 : 0;

    private PreflightStatus Worst => checks.Select(check => check.Status).DefaultIfEmpty().Max();

    /// <summary>One line for each check: <c>status: name: detail</c>.</summary>
    public string ToText() =>
        string.Join('\n', checks.Select(check => $"{Label(check.Status)}: {check.Name}: {check.Detail.ReplaceLineEndings(" ")}"));

    /// <summary>One object with the worst <c>status</c>, and <c>checks</c> of <c>name</c>, <c>status</c> and <c>detail</c>.</summary>
    public string ToJson()
    {
        var buffer = new ArrayBufferWriter<byte>();
        using (var json = new Utf8JsonWriter(buffer))
        {
            json.WriteStartObject();
            json.WriteString("status", NameOf(Worst));
            json.WriteStartArray("checks");
            foreach (var check in checks)
            {
                json.WriteStartObject();
                json.WriteString("name", check.Name);
                json.WriteString("status", NameOf(check.Status));
                json.WriteString("detail", check.Detail);
                json.WriteEndObject();
            }

            json.WriteEndArray();
            json.WriteEndObject();
        }

        return Encoding.UTF8.GetString(buffer.WrittenSpan);
    }

    private static string NameOf(PreflightStatus status) => status.ToString().ToLowerInvariant();

    private static string Label(PreflightStatus status) => status == PreflightStatus.Failed ? "FAILED" : NameOf(status);
}
