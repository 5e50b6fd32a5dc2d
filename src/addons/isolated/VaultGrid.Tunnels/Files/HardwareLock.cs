using System.ComponentModel;
using System.Diagnostics;

namespace VaultGrid.Tunnels;

/// <summary>Gets the passphrase of an <see cref="IdentityFile"/> from a PKCS#11 token or a TPM.</summary>
/// <remarks>
/// <c>vaultgrid-node unseal</c> does that with the enclave's adapters and hands it over in a pipe, so that no vendor's library runs beside
/// a network.
/// </remarks>
public static class HardwareLock
{
    public const int Length = 32;

    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(2);

    /// <summary>The options that name the hardware, as the enclave has them.</summary>
    public static IReadOnlyList<(string Name, string Value, string Meaning)> Options { get; } =
    [
        ("--pkcs11-module", "FILE", "Seal the key by a PKCS#11 token: its library"),
        ("--pkcs11-token", "LABEL", "The token's label"),
        ("--pkcs11-pin-file", "FILE", "File with the token's PIN, mode 0600"),
        ("--tpm-tcti", "NAME", "Seal the key by a TPM: the way to it, such as device:/dev/tpmrm0"),
        ("--tpm-pcrs", "LIST", "The TPM's registers that the key is sealed to, such as 0,7"),
    ];

    /// <summary>What the derivation costs: this passphrase is a random key, which nobody guesses.</summary>
    public static Argon2idCost Cost { get; } = new(Argon2idCost.MinimumMemoryKiB, Argon2idCost.MinimumPasses);

    public static bool IsIn(string directory) => File.Exists(OptionsIn(directory));

    /// <summary>Writes down which of <see cref="Options"/> were given for a new identity; false for none.</summary>
    public static bool Choose(string directory, Func<string, string?> given)
    {
        string[] words =
        [
            .. Options.SelectMany(option =>
                given(option.Name) is { } value ? (string[])[option.Name, option.Value == "FILE" ? Path.GetFullPath(value) : value] : []
            ),
        ];
        if (words.Length > 0)
            OwnFiles.Write(OptionsIn(directory), string.Join('\n', ["--adapter", words[0].Split('-')[2], .. words]));
        else if (IsIn(directory))
            File.Delete(OptionsIn(directory));
        return words.Length > 0;
    }

    /// <summary>The passphrase, which the first call makes; <c>store.sealed</c>.</summary>
    public static Outcome<SecretBytes> Open(string directory, string program)
    {
        string[] command =
        [
            .. program.EndsWith(".dll", StringComparison.Ordinal) ? (string[])["dotnet"] : [],
            program,
            "unseal",
            "--dir",
            Path.Combine(directory, "hardware"),
        ];
        try
        {
            var start = new ProcessStartInfo(command[0], [.. command[1..], .. File.ReadAllLines(OptionsIn(directory))])
            {
                RedirectStandardOutput = true,
                RedirectStandardError = true,
            };
            using var helper = Process.Start(start)!;
            var complaint = helper.StandardError.ReadToEndAsync();
            if (!helper.WaitForExit(Patience))
                helper.Kill();
            using var passphrase = new SecretBytes(Length);
            return helper.StandardOutput.BaseStream.ReadAtLeast(passphrase.Span, Length, throwOnEndOfStream: false) == Length
                ? passphrase.Clone()
                : new Refusal(RefusalCode.StoreSealed, $"the hardware gave no key: {complaint.Result.Split('\n')[0]}");
        }
        catch (Win32Exception)
        {
            return new Refusal(
                RefusalCode.StoreSealed,
                $"{program}, which talks to the hardware, can't be started: install it, or add its directory to PATH"
            );
        }
    }

    private static string OptionsIn(string directory) => Path.Combine(directory, "hardware.options");
}
