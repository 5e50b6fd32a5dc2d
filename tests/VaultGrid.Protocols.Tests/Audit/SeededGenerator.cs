using System.Security.Cryptography;

namespace VaultGrid.Protocols.Tests;

/// <summary>Answers its n-th call with the beginning of SHA-512("seed n"), as the second implementation's generator does.</summary>
internal sealed class SeededGenerator(string seed) : RandomNumberGenerator
{
    private int _calls;

    public override void GetBytes(byte[] data) =>
        SHA512.HashData(System.Text.Encoding.ASCII.GetBytes($"{seed} {_calls++}"))[..data.Length].CopyTo(data, 0);
}
