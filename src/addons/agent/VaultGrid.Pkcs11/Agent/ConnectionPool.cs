namespace VaultGrid.Pkcs11;

/// <summary>Sockets to the agent: one for each call that is under way, kept open for later calls of any thread or session.</summary>
internal static unsafe class ConnectionPool
{
    private const int TimeoutInSeconds = 60;

    private static NativeList<Connection> _connections;

    /// <summary>Takes an idle socket, or connects a new one.</summary>
    public static bool TryRent(out int socket, out bool isNew)
    {
        using (Gate.Enter())
        {
            isNew = !TryTakeIdle(out socket);
            if (!isNew)
                return true;

            // Made and listed in one step, so that a child knows every socket that it inherits.
            socket = Libc.Socket(Libc.Unix, Libc.StreamClosedOnExec, 0);
            if (socket < 0)
                return false;
            if (!_connections.TryAdd(new Connection(socket, IsBusy: true)))
            {
                Libc.Close(socket);
                return false;
            }
        }

        if (SetTimeout(socket, Libc.SendTimeout) && SetTimeout(socket, Libc.ReceiveTimeout) && AgentAddress.Connect(socket))
            return true;
        Return(socket, isUsable: false);
        return false;
    }

    public static void Return(int socket, bool isUsable)
    {
        using var gate = Gate.Enter();
        for (var index = 0; index < _connections.Count; index++)
        {
            if (_connections.Items[index].Socket != socket)
                continue;
            if (isUsable)
                _connections.Items[index].IsBusy = false;
            else
                CloseAt(index);
            return;
        }
    }

    /// <summary>Needs the gate.</summary>
    public static void CloseIdle()
    {
        for (var index = _connections.Count - 1; index >= 0; index--)
        {
            if (!_connections.Items[index].IsBusy)
                CloseAt(index);
        }
    }

    /// <summary>A child that kept its parent's sockets would read answers that are meant for the parent.</summary>
    public static void CloseInherited()
    {
        while (_connections.Count > 0)
            CloseAt(0);
    }

    private static bool TryTakeIdle(out int socket)
    {
        foreach (ref var connection in _connections.Items)
        {
            if (connection.IsBusy)
                continue;
            connection.IsBusy = true;
            socket = connection.Socket;
            return true;
        }

        socket = -1;
        return false;
    }

    private static void CloseAt(int index)
    {
        Libc.Close(_connections.Items[index].Socket);
        _connections.RemoveAt(index);
    }

    private static bool SetTimeout(int socket, int option) =>
        Libc.SetSocketOption(socket, Libc.SocketLevel, option, new Libc.Time { Seconds = TimeoutInSeconds }, sizeof(Libc.Time)) == 0;

    private record struct Connection(int Socket, bool IsBusy);
}
