package cli

// This file implements the --props flag, which supplies server.properties to several commands.

import (
	"bytes"
	"cmp"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"

	"github.com/magiconair/properties"
	"github.com/spf13/cobra"

	"controllerscope/core/kafka/configdef"
	"controllerscope/core/kafka/server"
	"controllerscope/core/scenario/spelling"
)

func addPropsFlag(cmd *cobra.Command, entries *[]string) {
	cmd.Flags().StringArrayVar(entries, "props", nil, "a broker property as `KEY=VALUE`, or a server.properties file")
}

// parseProps merges the values of --props, of which the last one wins, and warns about unknown
// properties.
func (a *app) parseProps(entries []string) (map[string]string, error) {
	props, err := mergeProps(entries)
	a.warnUnknownProps(props)
	return props, err
}

// parseLoadProps is like parseProps for a real cluster, whose server.properties is full of names
// from later versions and from plugins. Of those in a file, it warns only about likely typos.
func (a *app) parseLoadProps(entries []string) (map[string]string, error) {
	const maxTypoDistance = 2
	props, err := mergeProps(entries)
	suspects := maps.Clone(props)
	maps.DeleteFunc(suspects, func(key, value string) bool {
		return !slices.Contains(entries, key+"="+value) &&
			spelling.Distance(key, nearestProperty(key)) > maxTypoDistance
	})
	a.warnUnknownProps(suspects)
	return props, err
}

func mergeProps(entries []string) (map[string]string, error) {
	props := map[string]string{}
	for i, entry := range entries {
		if info, err := os.Stat(entry); err == nil && !info.IsDir() {
			fromFile, err := readProperties(entry)
			if err != nil {
				return nil, fmt.Errorf("--props: %w", err)
			}
			if len(fromFile) > 0 && !slices.ContainsFunc(slices.Collect(maps.Keys(fromFile)), isKnownProperty) {
				return nil, fmt.Errorf("--props: %s has no broker property (want a server.properties file)", entry)
			}
			maps.Copy(props, fromFile)
			continue
		}
		key, value, ok := strings.Cut(entry, "=")
		// The entry may hold a secret, so the error omits it. In "KEY:c2VjcmV0==", the secret would
		// become part of the key, which is never redacted.
		if !ok || key == "" || strings.ContainsAny(key, ": \t") {
			return nil, fmt.Errorf("entry %d of --props is invalid (want KEY=VALUE or an existing file)", i+1)
		}
		props[key] = configdef.String(value)
	}
	return props, nil
}

// warnUnknownProps names each property that Kafka does not define, along with the nearest one that
// it does. Such a property may belong to a plugin, so it is not an error, and its value may be a
// secret.
func (a *app) warnUnknownProps(props map[string]string) {
	for _, key := range slices.Sorted(maps.Keys(props)) {
		if isKnownProperty(key) {
			continue
		}
		if strings.Trim(props[key], "=") == "" && !strings.Contains(key, ".") {
			// A wrapped line of a private key or password parses as a property without a value.
			fmt.Fprintln(a.stderr, "warning: ignoring an unknown broker property that has no value")
			continue
		}
		fmt.Fprintf(a.stderr, "warning: unknown broker property %q; the nearest known name is %s\n",
			key, nearestProperty(key))
	}
}

func isKnownProperty(key string) bool { return slices.Contains(server.PropertyNames(key), key) }

func nearestProperty(key string) string {
	typed := strings.ToLower(key)
	return slices.MinFunc(server.PropertyNames(key), func(x, y string) int {
		return cmp.Compare(spelling.Distance(typed, x), spelling.Distance(typed, y))
	})
}

// readProperties reads a Java properties file as Kafka's Utils.loadProps does, and trims the values
// as ConfigDef does.
func readProperties(file string) (map[string]string, error) {
	text, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	// Unlike Java, the library mishandles a backslash before CRLF or at the end of the file.
	text = append(bytes.ReplaceAll(text, []byte("\r\n"), []byte("\n")), '\n')
	loader := properties.Loader{Encoding: properties.ISO_8859_1, DisableExpansion: true}
	parsed, err := loader.LoadBytes(text)
	if err != nil {
		// The library's message may quote a secret, so only its line number is kept.
		location, line := file, 0
		if _, err := fmt.Sscanf(err.Error(), "properties: Line %d:", &line); err == nil {
			location = fmt.Sprintf("%s:%d", file, line)
		}
		return nil, fmt.Errorf(`%s: missing key or malformed \uXXXX escape`, location)
	}
	values := parsed.Map()
	for key, value := range values {
		values[key] = configdef.String(value)
	}
	return values, nil
}
