using System.Diagnostics.CodeAnalysis;

namespace VaultGrid.Agent.Kms;

/// <summary>A value or a <see cref="KmsError"/>: an <see cref="Outcome{T}"/> for errors that have no refusal code.</summary>
internal readonly struct KmsResult<T>
    where T : class
{
    private readonly T? _value;
    private readonly KmsError? _error;

    private KmsResult(T? value, KmsError? error) => (_value, _error) = (value, error);

    public static implicit operator KmsResult<T>(T value) => new(value, null);

    public static implicit operator KmsResult<T>(KmsError error) => new(null, error);

    public static implicit operator KmsResult<T>(Refusal refusal) => KmsError.Of(refusal);

    public bool Is([NotNullWhen(true)] out T? value, [NotNullWhen(false)] out KmsError? error)
    {
        (value, error) = (_value, _error);
        return error is null;
    }
}
