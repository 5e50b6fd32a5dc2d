// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.30;

interface Vm {
    function startBroadcast() external;
    function envAddress(string calldata name) external view returns (address);
}

contract Till {
    function pay(address payable payee) external payable {
        payee.transfer(msg.value);
    }
}

// Three transactions, of which the last two are equal.
contract Deploy {
    Vm private constant vm = Vm(address(uint160(uint256(keccak256("hevm cheat code")))));

    function run() external {
        address payable payee = payable(vm.envAddress("PAYEE"));
        vm.startBroadcast();
        Till till = new Till();
        till.pay{value: 7}(payee);
        till.pay{value: 7}(payee);
    }
}
