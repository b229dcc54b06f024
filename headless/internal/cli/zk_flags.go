package cli

// This file defines --zk and the TLS and authentication flags that accompany it on every command.

import (
	"errors"
	"fmt"
	"os"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"controllerscope/core/input"
	"controllerscope/core/scenario/script"
	"controllerscope/headless/internal/zookeeper/zkconn"
	"controllerscope/headless/internal/zookeeper/zkreal"
)

// These environment variables stand in for the content of --zk-digest-file and --zk-sasl-file. No
// flag takes a secret itself, because other users can read a process's arguments.
const (
	digestVariable = "CONTROLLERSCOPE_ZK_DIGEST"
	saslVariable   = "CONTROLLERSCOPE_ZK_SASL"
)

// zkFlags holds the flags that say where a real ZooKeeper is and how to connect to it.
type zkFlags struct {
	connect string // empty without --zk

	tls                                          bool
	caFile, certificateFile, keyFile, serverName string
	digestFile, saslFile                         string
}

// register adds the flags to a command. purpose begins the help text of --zk, as in "read from".
func (z *zkFlags) register(flags *pflag.FlagSet, purpose string) {
	flags.StringVar(&z.connect, "zk", "", purpose+" the ZooKeeper at `ADDRESS` (HOST:PORT[,HOST:PORT...][/CHROOT]);\n"+
		`for TLS and authentication, see "controllerscope help security"`)
	z.securityFlags().VisitAll(func(flag *pflag.Flag) {
		flag.Hidden = true
		flags.AddFlag(flag)
	})
}

// securityHelp returns the help topic that describes the flags for all commands.
func securityHelp() string {
	return `These flags go with --zk, in any combination. No flag takes a password, because
other users can read a process's arguments. Kerberos is not supported.

` + new(zkFlags).securityFlags().FlagUsages()
}

func (z *zkFlags) securityFlags() *pflag.FlagSet {
	flags := pflag.NewFlagSet("", pflag.ContinueOnError)
	flags.BoolVar(&z.tls, "zk-tls", false, "use TLS and trust the system's CAs")
	flags.StringVar(&z.caFile, "zk-ca", "", "use TLS and trust the CAs in the PEM `FILE`")
	flags.StringVar(&z.certificateFile, "zk-cert", "", "use mutual TLS with the certificate in the PEM `FILE`")
	flags.StringVar(&z.keyFile, "zk-key", "", "PEM `FILE` with the key, if it is not in --zk-cert")
	flags.StringVar(&z.serverName, "zk-server-name", "", "use TLS and expect `NAME` in the server's certificate")
	flags.StringVar(&z.digestFile, "zk-digest-file", "",
		"digest authentication: `FILE` with USER:PASSWORD\n(default $"+digestVariable+")")
	flags.StringVar(&z.saslFile, "zk-sasl-file", "",
		"SASL DIGEST-MD5: `FILE` with USER:PASSWORD, or a JAAS file\n(default $"+saslVariable+")")
	return flags
}

// sources returns the files with certificates and credentials.
func (z zkFlags) sources() []source {
	return []source{
		{"--zk-ca", z.caFile}, {"--zk-cert", z.certificateFile}, {"--zk-key", z.keyFile},
		{"--zk-digest-file", z.digestFile}, {"--zk-sasl-file", z.saslFile},
	}
}

// securityArgs returns the TLS and authentication flags that are set, quoted for a shell.
func (z zkFlags) securityArgs() (args []string) {
	var bound zkFlags
	flags := bound.securityFlags() // which resets the fields to their defaults
	bound = z
	flags.VisitAll(func(flag *pflag.Flag) {
		if value := flag.Value.String(); value != flag.DefValue {
			args = append(args, "--"+flag.Name+"="+script.ShellQuote(value))
		}
	})
	return args
}

// rejectSecurityWithoutZK keeps users from believing that the flags secure the emulator.
func rejectSecurityWithoutZK(cmd *cobra.Command) (err error) {
	new(zkFlags).securityFlags().VisitAll(func(flag *pflag.Flag) {
		if cmd.Flags().Changed(flag.Name) && !cmd.Flags().Changed("zk") {
			err = fmt.Errorf("--%s requires --zk", flag.Name)
		}
	})
	return err
}

// address parses --zk and loads the certificates and credentials. Call it once, because the files
// may be pipes.
func (z zkFlags) address() (zkreal.Address, error) {
	address, err := zkreal.ParseAddress(z.connect)
	if strings.Contains(strings.TrimSuffix(z.connect, address.Chroot), "@") {
		return zkreal.Address{}, errors.New("--zk cannot contain credentials; use --zk-sasl-file or --zk-digest-file")
	}
	if err != nil {
		return address, fmt.Errorf("--zk: %w", err)
	}
	security := &address.Security
	if security.TLS, err = z.loadTLS(); err != nil {
		return address, err
	}
	if security.Digest, err = loadLogin("--zk-digest-file", z.digestFile, digestVariable); err != nil {
		return address, err
	}
	security.SASL, err = loadLogin("--zk-sasl-file", z.saslFile, saslVariable)
	return address, err
}

// readOnlyAddress is like address, for a command that only reads. Without a chroot, such a command
// sees the whole tree instead of zkreal.DefaultChroot.
func (z zkFlags) readOnlyAddress() (zkreal.Address, error) {
	if !strings.Contains(z.connect, "/") {
		z.connect += "/"
	}
	return z.address()
}

// loadTLS returns nil if no flag asks for TLS.
func (z zkFlags) loadTLS() (*zkconn.TLS, error) {
	if z.keyFile != "" && z.certificateFile == "" {
		return nil, errors.New("--zk-key requires --zk-cert")
	}
	if !z.tls && z.caFile == "" && z.certificateFile == "" && z.serverName == "" {
		return nil, nil
	}
	ca, caErr := readSecretFile("--zk-ca", z.caFile)
	certificate, certificateErr := readSecretFile("--zk-cert", z.certificateFile)
	key, keyErr := readSecretFile("--zk-key", z.keyFile)
	err := errors.Join(caErr, certificateErr, keyErr)
	settings := &zkconn.TLS{ServerName: z.serverName}
	if err == nil && z.caFile != "" {
		err = settings.SetCA(ca)
	}
	if err == nil && z.certificateFile != "" {
		err = settings.SetCertificate(certificate, key)
	}
	return settings, err
}

// loadLogin reads the file or else the environment variable. It returns nil if neither is set.
func loadLogin(flag, file, variable string) (*zkconn.Login, error) {
	if file != "" {
		text, err := readSecretFile(flag, file)
		if err != nil {
			return nil, err
		}
		return zkconn.ParseLogin(flag, string(text))
	}
	if text := os.Getenv(variable); text != "" {
		return zkconn.ParseLogin("$"+variable, text)
	}
	return nil, nil
}

// readSecretFile reads the file that a flag names, if any. The error omits the name, in case the
// user passed the secret itself.
func readSecretFile(flag, file string) ([]byte, error) {
	if file == "" {
		return nil, nil
	}
	var text []byte
	opened, err := os.Open(file)
	if err == nil {
		defer opened.Close()
		text, err = input.Credentials.Read(opened)
	} else {
		err = errors.Unwrap(err)
	}
	if err != nil {
		return nil, fmt.Errorf("%s: cannot read the file: %w", flag, err)
	}
	return text, nil
}
