namespace VaultGrid.Model.Effects;

/// <summary>A call or a signed message that carries other calls, such as a Safe's transaction, a batch or a multicall.</summary>
/// <param name="Contract">The contract that is called, or that the message is signed for.</param>
/// <param name="Function">The selector or the type's hash, as <see cref="Effect.Function"/> has it.</param>
/// <param name="Arguments">The call's data behind the selector, or the encoded members of the message.</param>
public sealed record CallFrame(string Contract, string? Function, ReadOnlyMemory<byte> Arguments);
