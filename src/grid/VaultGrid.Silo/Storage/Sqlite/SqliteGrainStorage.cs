using System.Globalization;
using System.Runtime.InteropServices;
using Orleans.Serialization.Serializers;
using Orleans.Storage;

namespace VaultGrid.Silo.Storage.Sqlite;

/// <summary>
/// Grain state in a SQLite file. A cleared record leaves nothing behind: whoever still writes on it is refused, as its version is nowhere.
/// </summary>
internal sealed class SqliteGrainStorage(GrainTables tables, IGrainStorageSerializer serializer, IActivatorProvider activators)
    : IGrainStorage
{
    public Task ReadStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState)
    {
        var record = tables.Database.Read(session => Find(session, grainId.ToString(), stateName));
        grainState.ETag = record?.Version.ToString(CultureInfo.InvariantCulture);
        grainState.RecordExists = record is { Payload: not null };
        grainState.State = record is { Payload: { } payload }
            ? serializer.Deserialize<T>(new BinaryData(payload))
            : activators.GetActivator<T>().Create();
        return Task.CompletedTask;
    }

    public async Task WriteStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState)
    {
        grainState.ETag = await WriteAsync(grainId, stateName, Bytes(serializer.Serialize(grainState.State)), grainState.ETag);
        grainState.RecordExists = true;
    }

    public async Task ClearStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState)
    {
        if (grainState.ETag is { } expected)
        {
            var (grain, before) = (grainId.ToString(), long.Parse(expected, CultureInfo.InvariantCulture));
            await tables.Database.WriteAsync(session =>
                Written(
                    session,
                    session.Change("DELETE FROM grain_state WHERE grain = ?1 AND name = ?2 AND version = ?3", grain, stateName, before),
                    grain,
                    stateName,
                    expected
                )
            );
        }

        grainState.ETag = null;
        grainState.RecordExists = false;
        grainState.State = activators.GetActivator<T>().Create();
    }

    private async Task<string> WriteAsync(GrainId grainId, string name, byte[] payload, string? expected)
    {
        var grain = grainId.ToString();
        long? before = expected is null ? null : long.Parse(expected, CultureInfo.InvariantCulture);
        var after = (before ?? 0) + 1;
        await tables.Database.WriteAsync(session =>
        {
            var changed = before is null
                ? session.Change(
                    "INSERT INTO grain_state (grain, name, version, payload) VALUES (?1, ?2, ?3, ?4) ON CONFLICT DO NOTHING",
                    grain,
                    name,
                    after,
                    payload
                )
                : session.Change(
                    "UPDATE grain_state SET version = ?3, payload = ?4 WHERE grain = ?1 AND name = ?2 AND version = ?5",
                    grain,
                    name,
                    after,
                    payload,
                    before
                );
            return Written(session, changed, grain, name, expected);
        });
        return after.ToString(CultureInfo.InvariantCulture);
    }

    private static int Written(SqliteSession session, int changed, string grain, string name, string? expected) =>
        changed == 1
            ? changed
            : throw new InconsistentStateException(
                $"The state '{name}' of {grain} was written by somebody else.",
                Find(session, grain, name)?.Version.ToString(CultureInfo.InvariantCulture) ?? "",
                expected ?? ""
            );

    // The serializer's own array, where it made one of exactly this length.
    private static byte[] Bytes(BinaryData data) =>
        MemoryMarshal.TryGetArray(data.ToMemory(), out var made) && made.Offset == 0 && made.Count == made.Array!.Length
            ? made.Array
            : data.ToArray();

    private static Record? Find(SqliteSession session, string grain, string name) =>
        session.First(
            "SELECT payload, version FROM grain_state WHERE grain = ?1 AND name = ?2",
            static row => new Record(row.Bytes(0), row.Number(1)),
            grain,
            name
        );

    private readonly record struct Record(byte[]? Payload, long Version);
}
