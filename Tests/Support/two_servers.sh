#!/bin/sh
# two_servers.sh DIRECTORY, inside new network and mount namespaces: server a is this namespace, and server b has a
# container. b's address 10.0.0.2 is its second one, so masquerading gives the container's connections 10.0.0.9.
# Prints "ready", and ends with its standard input.
set -eu
mount -t tmpfs none /run
ip netns add b
ip netns add container
ip link add eth0 type veth peer name eth0 netns b
ip address add 10.0.0.1/24 dev eth0
ip link set eth0 up
ip link set lo up
ip -n b address add 10.0.0.9/24 dev eth0
ip -n b address add 10.0.0.2/24 dev eth0
ip -n b link set eth0 up
# The server itself uses the listed address: only a check from the container finds the problem.
ip -n b route add 10.0.0.1/32 dev eth0 src 10.0.0.2
ip -n b link add br-shop type veth peer name eth0 netns container
ip -n b address add 172.28.0.1/16 dev br-shop
ip -n b link set br-shop up
ip -n container address add 172.28.0.2/16 dev eth0
ip -n container link set eth0 up
ip -n container route add default via 172.28.0.1
ip netns exec b sh -c 'echo 1 > /proc/sys/net/ipv4/ip_forward'
ip netns exec b nft -f - << END
table ip nat {
  chain out { type nat hook postrouting priority 100; ip saddr 172.28.0.0/16 masquerade; }
}
END
# A stand-in for docker that names this process as the only container.
cat > "$1/docker" << END
#!/bin/sh
case \$* in *-copy-*) ;; *) echo $$ ;; esac
END
chmod +x "$1/docker"
touch /run/netns/a
mount --bind /proc/self/ns/net /run/netns/a
exec nsenter --net=/run/netns/container sh -c 'echo ready; exec cat'
