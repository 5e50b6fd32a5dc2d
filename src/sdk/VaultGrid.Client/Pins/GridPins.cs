namespace VaultGrid.Client;

/// <summary>
/// A client's pins, in a file or in memory (docs/build/backend.md). Safe from any thread, and several processes may use one file.
/// </summary>
/// <remarks>A file that can't be written still verifies. Newer pins then last as long as this object.</remarks>
public sealed class GridPins
{
    /// <summary>The environment variable that names the file.</summary>
    public const string Variable = "VAULTGRID_PINS";

    private readonly Lock _gate = new();
    private readonly PinsFile? _file;
    private PinSet _pins;
    private byte[] _stored = [];

    /// <summary>Pins in memory alone.</summary>
    public GridPins(PinSet pins) => _pins = pins ?? throw new ArgumentNullException(nameof(pins));

    private GridPins(PinSet pins, PinsFile file, byte[] stored) => (_pins, _file, _stored) = (pins, file, stored);

    /// <summary>The pins now, with those that other processes have added to the file.</summary>
    public PinSet Current
    {
        get
        {
            lock (_gate)
            {
                Reload();
                return _pins;
            }
        }
    }

    /// <summary>Why the last change could not be written to the file; null if it was.</summary>
    public string? SaveFailure { get; private set; }

    /// <summary>Opens a pins file.</summary>
    /// <returns>The pins; <c>input.malformed</c> if the file is missing, unreadable or damaged.</returns>
    public static Outcome<GridPins> Open(string path)
    {
        if (string.IsNullOrEmpty(path))
            return new Refusal(RefusalCode.InputMalformed, "the name of the pins file is empty");
        var file = new PinsFile(path);
        try
        {
            var stored = file.Read();
            return PinsJson.Read(stored).Is(out var pins, out var refusal)
                ? new GridPins(pins, file, stored)
                : refusal with
                {
                    Detail = $"{path}: {refusal.Detail}",
                };
        }
        catch (Exception fault) when (PinsFile.IsFailure(fault))
        {
            return new Refusal(RefusalCode.InputMalformed, $"the pins file {path} can't be read");
        }
    }

    /// <summary>The content of a file with these pins.</summary>
    public static byte[] ToUtf8(PinSet pins) => PinsJson.Write(pins);

    /// <summary>Changes the pins, and writes them if they differ. No other process's change is lost.</summary>
    /// <param name="change">Computes the next pins from the current ones. It may be called twice.</param>
    public void Update(Func<PinSet, PinSet> change)
    {
        ArgumentNullException.ThrowIfNull(change);
        lock (_gate)
        {
            Reload();
            var before = _pins;
            _pins = change(before);
            if (_file is null || ReferenceEquals(_pins, before) || PinsJson.Write(_pins).AsSpan().SequenceEqual(PinsJson.Write(before)))
                return;
            try
            {
                Save(_file, change);
            }
            catch (Exception fault) when (PinsFile.IsFailure(fault))
            {
                SaveFailure = $"the pins file {_file.Path} can't be written: {fault.Message}";
            }
        }
    }

    private void Save(PinsFile file, Func<PinSet, PinSet> change)
    {
        using var turn = file.Lock();
        if (!TryTake(file.Read()))
            throw new IOException("it is damaged");
        _pins = change(_pins);
        var content = PinsJson.Write(_pins);
        file.Replace(content);
        (_stored, SaveFailure) = (content, null);
    }

    private void Reload()
    {
        try
        {
            if (_file is not null && !_file.Holds(_stored))
                _ = TryTake(_file.Read());
        }
        catch (Exception fault) when (PinsFile.IsFailure(fault))
        {
            // A file that has gone must not unpin a running program: the pins in memory stay.
        }
    }

    private bool TryTake(byte[] content)
    {
        if (content.AsSpan().SequenceEqual(_stored))
            return true;
        if (!PinsJson.Read(content).Is(out var pins, out _))
            return false;
        (_pins, _stored) = (pins, content);
        return true;
    }
}
