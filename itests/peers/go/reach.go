// WebSocket, relays, AutoNAT v2 and hole punching.
package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"github.com/libp2p/go-libp2p"
	"github.com/libp2p/go-libp2p/core/host"
	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/peer"
	"github.com/libp2p/go-libp2p/p2p/protocol/autonatv2"
	"github.com/libp2p/go-libp2p/p2p/protocol/circuitv2/client"
	"github.com/libp2p/go-libp2p/p2p/protocol/circuitv2/relay"
	"github.com/libp2p/go-libp2p/p2p/protocol/holepunch"
	"github.com/libp2p/go-libp2p/p2p/transport/tcp"
	"github.com/libp2p/go-libp2p/p2p/transport/websocket"
	ma "github.com/multiformats/go-multiaddr"
)

// The options that ../README.md describes, and the services that they started.
type reach struct {
	Listen  []string `json:"listen"`
	Relay   string   `json:"relay"`
	AutoNAT bool     `json:"autonat"`
	Punch   bool     `json:"punch"`

	autonat *autonatv2.AutoNAT
	// The outcome of each hole punch and direct dial.
	punches chan map[string]any
}

func parseReach(text string) (*reach, error) {
	r := &reach{Listen: []string{"/ip4/127.0.0.1/tcp/0"}, punches: make(chan map[string]any, 1000)}
	return r, json.Unmarshal([]byte(text), r)
}

func (r *reach) options() []libp2p.Option {
	options := []libp2p.Option{
		libp2p.ListenAddrStrings(r.Listen...),
		libp2p.Transport(tcp.NewTCPTransport),
		libp2p.Transport(websocket.New),
		libp2p.EnableRelay(),
	}
	if r.Punch {
		options = append(options, libp2p.EnableHolePunching(holepunch.WithTracer(r)))
	}
	return options
}

func (r *reach) start(h host.Host) error {
	if r.Relay != "" {
		options := []relay.Option{relay.WithReservationAddressFilter(func(ma.Multiaddr) bool { return true })}
		if r.Relay == "unlimited" {
			options = append(options, relay.WithInfiniteLimits())
		}
		if _, err := relay.New(h, options...); err != nil {
			return err
		}
	}
	if !r.AutoNAT {
		return nil
	}
	// As in go-libp2p's own setup, a host with another key dials back.
	dialer, err := libp2p.New(
		libp2p.NoListenAddrs, libp2p.Transport(tcp.NewTCPTransport, tcp.DisableReuseport()), libp2p.DisableMetrics())
	if err != nil {
		return err
	}
	if r.autonat, err = autonatv2.New(dialer, autonatv2.AllowPrivateAddrs); err != nil {
		return err
	}
	return r.autonat.Start(h)
}

func (r *reach) Trace(event *holepunch.Event) {
	var outcome map[string]any
	switch e := event.Evt.(type) {
	case *holepunch.EndHolePunchEvt:
		outcome = map[string]any{"kind": "punch", "success": e.Success, "error": e.Error}
	case *holepunch.DirectDialEvt:
		outcome = map[string]any{"kind": "dial", "success": e.Success, "error": e.Error}
	case *holepunch.ProtocolErrorEvt:
		outcome = map[string]any{"kind": "protocol", "success": false, "error": e.Error}
	default:
		return
	}
	select {
	case r.punches <- outcome:
	default:
	}
}

// The outcomes since the last call.
func (r *reach) outcomes() []map[string]any {
	all := []map[string]any{}
	for len(r.punches) > 0 {
		all = append(all, <-r.punches)
	}
	return all
}

// Asks a connected AutoNAT server to dial an address back.
func (r *reach) check(address string) (any, error) {
	if r.autonat == nil {
		return nil, errors.New("the option autonat is not set")
	}
	own, err := ma.NewMultiaddr(address)
	if err != nil {
		return nil, err
	}
	// A server is known once identify has finished.
	for end := time.Now().Add(30 * time.Second); ; time.Sleep(20 * time.Millisecond) {
		result, err := r.autonat.GetReachability(context.Background(), []autonatv2.Request{{Addr: own, SendDialData: true}})
		if errors.Is(err, autonatv2.ErrNoPeers) && time.Now().Before(end) {
			continue
		}
		if result.AllAddrsRefused {
			return "Refused", err
		}
		return result.Reachability.String(), err
	}
}

func reserve(h host.Host, address string) (any, error) {
	info, err := peer.AddrInfoFromString(address)
	if err != nil {
		return nil, err
	}
	if err := h.Connect(context.Background(), *info); err != nil {
		return nil, err
	}
	reservation, err := client.Reserve(context.Background(), h, *info)
	if err != nil {
		return nil, err
	}
	return map[string]any{
		"address": fmt.Sprintf("%s/p2p-circuit/p2p/%s", address, h.ID()),
		"voucher": reservation.Voucher != nil,
		"limited": reservation.LimitData != 0 || reservation.LimitDuration != 0,
	}, nil
}

func isRelayed(c network.Conn) bool {
	_, err := c.RemoteMultiaddr().ValueForProtocol(ma.P_CIRCUIT)
	return err == nil
}
