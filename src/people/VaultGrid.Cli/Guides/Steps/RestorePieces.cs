using VaultGrid.Cli.Backups;
using VaultGrid.Cli.Files;
using VaultGrid.Cli.Guides.Places;

namespace VaultGrid.Cli.Guides.Steps;

/// <summary>
/// The pieces that a request to restore a shared key needs beside its approvals. They are opened in the same turn, and lie beside them.
/// </summary>
internal sealed class RestorePieces
{
    private readonly Turn _turn;
    private readonly string _path;
    private readonly Hash256 _request;
    private readonly Opening _opening;

    private RestorePieces(Turn turn, string path, Hash256 request, RestoreFile restore) =>
        (_turn, _path, _request, _opening) = (
            turn,
            path,
            request,
            new(Path.GetFileNameWithoutExtension(path), restore.OpenedUnder, restore.Boxes)
        );

    public IReadOnlyList<Participant> Holders => _opening.Holders;

    public bool AreEnough => Holders.Count(HasOpened) >= _opening.Boxes[0].Quorum;

    /// <summary>As <c>request execute</c> takes them.</summary>
    public IEnumerable<string> Arguments => Holders.Where(HasOpened).SelectMany(who => new[] { "--piece", PathOf(who) });

    /// <summary>Null for any other request, and for none.</summary>
    public static RestorePieces? Of(Turn turn, string path, RequestFile? file) =>
        file is not null && RestoreFile.Of(file, path) is { } restore ? new(turn, path, file.Request.Hash, restore) : null;

    public bool AreAwaitedOf(Participant who) => Holders.Contains(who) && !HasOpened(who);

    /// <summary>The part of whoever runs the command, once they have verified the request.</summary>
    public async Task OpenAsync(IEnumerable<string> unattended)
    {
        var me = _turn.Me!;
        DurableFile.Delete(PathOf(me));
        string[] request = [_path, "--hash", $"{_request}", "--out", PathOf(me)];
        _ = await _turn.Run.CallAsync(["key", "open", .. request, "--admin-key", _opening.OwnKey(_turn), .. unattended]);
        _turn.Did(
            $"{me} opened their piece of '{_opening.Policy.KeyId}' for node {string.Join(", ", _opening.Boxes.Select(box => box.Node))}"
        );
    }

    private string PathOf(Participant who) => _turn.Folder[$"{_opening.Stem}.{who.Stem}.piece"];

    private bool HasOpened(Participant who) =>
        SharedFolder.Sound(PathOf(who), PieceFile.Read) is { } pieces
        && _opening.Boxes.All(box => pieces.TryGetValue(box.Id, out var piece) && Holders.ElementAtOrDefault(piece.Number - 1) == who);
}
