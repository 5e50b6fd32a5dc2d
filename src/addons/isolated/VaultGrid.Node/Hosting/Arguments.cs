namespace VaultGrid.Node;

/// <summary>
/// The options of one command. Parsed here, as the enclave's are: a part starts in every cycle, and brings no library for that.
/// </summary>
internal sealed class Arguments
{
    private static readonly string[] Flags = ["--json", "--meter"];

    private readonly Dictionary<string, string> _given = [];

    public string? this[string name] => _given.GetValueOrDefault(name);

    public static Outcome<Arguments> Parse(IEnumerable<string> words, IReadOnlyCollection<string> known)
    {
        var (parsed, rest) = (new Arguments(), new Queue<string>(words));
        while (rest.TryDequeue(out var name))
        {
            if (!known.Contains(name))
                return Misuse($"{Shown(name)} is not an option of this command");
            var value = "";
            if (!Flags.Contains(name) && !(rest.TryDequeue(out value) && value.Length > 0))
                return Misuse($"{name} needs a value");
            if (!parsed._given.TryAdd(name, InnerOptions.Files.Contains(name) ? Path.GetFullPath(value) : value))
                return Misuse($"{name} is given twice");
        }

        return parsed;
    }

    public static Refusal Misuse(string what) => new(RefusalCode.InputMalformed, what);

    // What is no option's name may be a PIN or a passphrase in the wrong place.
    private static string Shown(string word) => word.StartsWith('-') ? $"'{word.Split('=')[0]}'" : "a word without -- before it";

    public string[] Words(IEnumerable<string> names) =>
        [.. names.Where(_given.ContainsKey).SelectMany(name => (string[])[name, _given[name]])];
}
