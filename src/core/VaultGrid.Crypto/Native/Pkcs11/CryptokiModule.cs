using System.Globalization;
using System.Runtime.InteropServices;
using System.Text;

namespace VaultGrid.Crypto.Pkcs11;

/// <summary>
/// A PKCS#11 module, loaded and initialised. One for each library in a process, since C_Initialize is for a whole process; it stays until
/// the process ends, since C_Finalize would end everybody's sessions.
/// </summary>
internal sealed unsafe class CryptokiModule
{
    // CK_TOKEN_INFO: label (32), manufacturer (32), model (16), serial (16), flags, ten CK_ULONG, two versions (4), time (16).
    private const int LabelLength = 32;
    private const int TokenInfoLength = 208;
    private const int FlagsAt = 96;

    // CK_SLOT_INFO: description (64), manufacturer (32), flags, two versions (4).
    private const int SlotInfoLength = 112;

    // CK_INFO: version (2), manufacturer (32), flags, description (32), version (2).
    private const int InfoLength = 88;
    private const nuint TokenInitialized = 0x400;

    private static readonly Lock Gate = new();
    private static readonly Dictionary<string, CryptokiModule> Loaded = [];

    /// <summary>A module that is initialised already.</summary>
    public CryptokiModule(string path, CryptokiFunctions functions) => (Path, Functions) = (path, functions);

    public string Path { get; }

    public CryptokiFunctions Functions { get; }

    /// <summary>Loads a module, or gives the one that is loaded; <c>store.sealed</c> with what to do where it can't be.</summary>
    public static Outcome<CryptokiModule> Load(string path)
    {
        // On Windows a CK_ULONG has 32 bits and structures are packed; these are those of 64-bit Unix.
        if (OperatingSystem.IsWindows() || !Environment.Is64BitProcess)
            return Refused("PKCS#11 modules are supported on 64-bit Unix only");
        lock (Gate)
        {
            if (Loaded.TryGetValue(path, out var module))
                return module;
            if (!File.Exists(path))
                return Refused(
                    $"the PKCS#11 module {path} is not there: install the package of your HSM (for SoftHSM: apt-get install softhsm2, /usr/lib/softhsm/libsofthsm2.so)"
                );
            if (!NativeLibrary.TryLoad(path, out var library))
                return Refused(
                    $"the PKCS#11 module {path} can't be loaded: it must be a shared library for this processor, with its own libraries installed (ldd {path})"
                );
            if (!NativeLibrary.TryGetExport(library, "C_GetFunctionList", out _))
                return Refused($"{path} is no PKCS#11 module: it has no C_GetFunctionList");

            try
            {
                var functions = new CryptokiFunctions(library);
                var arguments = new CkInitializeArguments { Flags = Cryptoki.OsLocking };
                var returned = functions.Initialize(&arguments);
                if (returned != Cryptoki.AlreadyInitialized)
                    Cryptoki.Check(returned, "C_Initialize");
                return Loaded[path] = new CryptokiModule(path, functions);
            }
            catch (CryptokiException failed)
            {
                return Refused($"the PKCS#11 module {path} does not start: {failed.Message}");
            }
        }
    }

    /// <summary>The slot of the one initialised token with a label.</summary>
    public Outcome<nuint> SlotOf(string label)
    {
        List<string> seen = [];
        nuint? found = null;
        foreach (var slot in Slots())
        {
            if (Label(slot) is not { } each)
                continue;
            seen.Add($"'{each}'");
            if (each != label)
                continue;
            if (found is not null)
                return Refused($"two tokens have the label '{label}': give them different ones");
            found = slot;
        }

        return found is { } only
            ? only
            : Refused(
                $"no token has the label '{label}'; {(seen.Count == 0 ? "there is none at all" : $"there are {string.Join(", ", seen)}")}"
            );
    }

    private nuint FlagsOf(nuint slot)
    {
        var info = stackalloc byte[TokenInfoLength];
        Cryptoki.Check(Functions.GetTokenInfo(slot, info), "C_GetTokenInfo");
        return *(nuint*)(info + FlagsAt);
    }

    /// <summary>Why a token's PIN is not to be tried: it is locked, or one more wrong PIN locks it. Else null.</summary>
    public string? PinWarning(nuint slot)
    {
        var flags = FlagsOf(slot);
        if ((flags & Cryptoki.UserPinLocked) != 0)
            return "its user PIN is locked after too many wrong ones; the token's security officer has to set it anew";
        return (flags & Cryptoki.UserPinFinalTry) != 0
            ? "one more wrong PIN locks it, perhaps for good: log in once with the token's own tool, which takes the warning away, then start again"
            : null;
    }

    /// <summary>Each initialised token, with its values of the attributes by which a URI selects one (RFC 7512, 2.3).</summary>
    public List<(nuint Slot, Dictionary<string, string> Attributes)> Tokens()
    {
        var library = stackalloc byte[InfoLength];
        var reader = stackalloc byte[SlotInfoLength];
        var token = stackalloc byte[TokenInfoLength];
        Cryptoki.Check(Functions.GetInfo(library), "C_GetInfo");
        List<(nuint, Dictionary<string, string>)> tokens = [];
        foreach (var slot in Slots())
        {
            if (Label(slot) is not { } label)
                continue;
            Cryptoki.Check(Functions.GetSlotInfo(slot, reader), "C_GetSlotInfo");
            Cryptoki.Check(Functions.GetTokenInfo(slot, token), "C_GetTokenInfo");
            var attributes = new Dictionary<string, string>(StringComparer.Ordinal)
            {
                ["token"] = label,
                ["manufacturer"] = Padded(token + 32, 32),
                ["model"] = Padded(token + 64, 16),
                ["serial"] = Padded(token + 80, 16),
                ["slot-id"] = slot.ToString(CultureInfo.InvariantCulture),
                ["slot-description"] = Padded(reader, 64),
                ["slot-manufacturer"] = Padded(reader + 64, 32),
                ["library-manufacturer"] = Padded(library + 2, 32),
                ["library-description"] = Padded(library + 48, 32),
                ["library-version"] = string.Create(CultureInfo.InvariantCulture, $"{library[80]}.{library[81]}"),
            };
            tokens.Add((slot, attributes));
        }

        return tokens;
    }

    private static string Padded(byte* text, int length) => Encoding.UTF8.GetString(text, length).TrimEnd(' ', '\0');

    private nuint[] Slots()
    {
        nuint count = 0;
        Cryptoki.Check(Functions.GetSlotList(1, null, &count), "C_GetSlotList");
        var slots = new nuint[count];
        fixed (nuint* at = slots)
            Cryptoki.Check(Functions.GetSlotList(1, at, &count), "C_GetSlotList");
        return slots[..(int)count];
    }

    // Null for a token that is not initialised, or was taken out just now.
    private string? Label(nuint slot)
    {
        var info = stackalloc byte[TokenInfoLength];
        if (Functions.GetTokenInfo(slot, info) != Cryptoki.Ok)
            return null;
        return (*(nuint*)(info + FlagsAt) & TokenInitialized) == 0 ? null : Encoding.UTF8.GetString(info, LabelLength).TrimEnd();
    }

    private static Refusal Refused(string detail) => new(RefusalCode.StoreSealed, detail);
}
