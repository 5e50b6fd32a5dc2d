using System.Security.Cryptography;

namespace VaultGrid.Testing.Tee;

/// <summary>SNP's derivation of keys, for the stand-in machine in a folder. Its state is a file, since another process may ask.</summary>
public static class StandInKeys
{
    private const int SecretLength = 32;
    private const byte InvalidParameter = 0x16;

    /// <summary>Answers MSG_KEY_REQ with MSG_KEY_RSP, as <c>/dev/sev-guest</c> does.</summary>
    public static void Derive(string folder, ReadOnlySpan<byte> request, Span<byte> response)
    {
        var state = File.ReadAllBytes(Path.Combine(folder, "processor"));
        var (secret, report) = (state[..SecretLength], state[SecretLength..]);
        var (root, fields, tcb) = (request[0], request[8], request[24..32].ToArray());
        response.Clear();
        if (tcb.Zip(report[0x1E0..0x1E8]).Any(part => part.First > part.Second))
        {
            response[0] = InvalidParameter;
            return;
        }

        // Only the VCEK is the chip's own and outlives a launch.
        byte[] Selected(int bit, byte[] value) => ((fields >> bit) & 1) == 1 ? value : [];
        byte[] mixed = [fields, .. Selected(0, report[8..16]), .. Selected(3, report[0x90..0xC0]), .. Selected(5, tcb)];
        HMACSHA256.HashData(root == 2 ? secret : RandomNumberGenerator.GetBytes(SecretLength), mixed, response[32..]);
    }

    internal static void Load(string folder, byte[] secret, byte[] report) =>
        File.WriteAllBytes(Path.Combine(folder, "processor"), [.. secret, .. report]);
}
