package dynconfig

import (
	"bytes"
	"crypto/aes"
	"crypto/cipher"
	"crypto/pbkdf2"
	"crypto/sha512"
	"encoding/base64"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"unicode/utf16"
	"unicode/utf8"

	"controllerscope/core/kafka/configdef"
	"controllerscope/core/kafka/env"
)

// This file encrypts the passwords in dynamic broker configs for storage in ZooKeeper (KIP-226).

// passwordConfigs are the dynamic configs of type PASSWORD. They are matched by suffix, to allow
// for listener prefixes. See DynamicBrokerConfig.DynamicPasswordConfigs.
var passwordConfigs = []string{
	"ssl.keystore.password",
	"ssl.keystore.key",
	"ssl.keystore.certificate.chain",
	"ssl.key.password",
	"ssl.truststore.password",
	"ssl.truststore.certificates",
	"sasl.jaas.config",
}

// IsPassword reports whether the value of a broker config is secret. It mirrors
// DynamicBrokerConfig.isPasswordConfig.
func IsPassword(key string) bool {
	for _, name := range passwordConfigs {
		if strings.HasSuffix(key, name) {
			return true
		}
	}
	return false
}

// hidden replaces a secret in output, like Kafka's Password.HIDDEN.
const hidden = "[hidden]"

// Kafka's default algorithms, which are the only ones supported here.
const (
	keyFactory = "PBKDF2WithHmacSHA512"
	aesCBC     = "AES/CBC/PKCS5Padding"
)

// PasswordEncoder encrypts and decrypts passwords. An encoded password includes every parameter
// needed to decrypt it except the secret. A nil encoder represents a broker without a secret, and
// its Encode and Decode methods fail. It mirrors kafka.utils.PasswordEncoder.
type PasswordEncoder struct {
	secret                string
	keyLength, iterations string // unparsed values from server.properties
	keyFactory, algorithm string
	random                func(n int) []byte
}

// RandomBytes adapts the environment's randomness for NewPasswordEncoder.
func RandomBytes(e env.Env) func(n int) []byte {
	return func(n int) (out []byte) {
		for len(out) < n {
			id := e.NewUUID()
			out = append(out, id[:]...)
		}
		return out[:n]
	}
}

// NewPasswordEncoder returns an encoder for the secret in properties[secretName], or nil if it is
// not set. secretName is password.encoder.secret or password.encoder.old.secret. random supplies
// salts and initialization vectors.
func NewPasswordEncoder(properties map[string]string, secretName string, random func(n int) []byte) *PasswordEncoder {
	secret, set := properties[secretName]
	if !set {
		return nil
	}
	property := func(key, fallback string) string {
		if value, set := properties["password.encoder."+key]; set {
			return configdef.String(value)
		}
		return fallback
	}
	return &PasswordEncoder{
		secret:     configdef.String(secret),
		keyLength:  property("key.length", "128"),
		iterations: property("iterations", "4096"),
		keyFactory: property("keyfactory.algorithm", keyFactory),
		algorithm:  property("cipher.algorithm", aesCBC),
		random:     random,
	}
}

//lint:ignore ST1005 This is Kafka's message.
var errNoSecret = errors.New("Password encoder secret not configured")

// Encode encrypts a password with a key derived from the secret and a fresh salt.
func (p *PasswordEncoder) Encode(password string) (string, error) {
	if p == nil {
		return "", errNoSecret
	}
	salt := p.random(256)
	block, err := p.newCipher(p.keyFactory, p.algorithm, p.keyLength, p.iterations, salt)
	if err != nil {
		return "", err
	}
	iv := p.random(aes.BlockSize)
	encode := base64.StdEncoding.EncodeToString
	return strings.Join([]string{
		"encryptedPassword:" + encode(encryptCBC(block, iv, password)),
		"keyLength:" + p.keyLength,
		"cipherAlgorithm:" + aesCBC,
		"initializationVector:" + encode(iv),
		"keyFactoryAlgorithm:" + keyFactory,
		"passwordLength:" + strconv.Itoa(javaLength(password)),
		"salt:" + encode(salt),
		"iterations:" + p.iterations,
	}, ","), nil
}

// Decode decrypts an encoded password, using the key length and iteration count stored in it.
func (p *PasswordEncoder) Decode(text string) (string, error) {
	if p == nil {
		return "", errNoSecret
	}
	fields := map[string]string{}
	for _, part := range strings.Split(text, ",") {
		name, value, _ := strings.Cut(strings.TrimSpace(part), ":")
		fields[name] = value
	}
	salt, errSalt := decodeBase64(fields["salt"])
	iv, errIV := decodeBase64(fields["initializationVector"])
	data, errData := decodeBase64(fields["encryptedPassword"])
	if err := errors.Join(errSalt, errIV, errData); err != nil {
		return "", err
	}
	block, err := p.newCipher(fields["keyFactoryAlgorithm"], fields["cipherAlgorithm"],
		fields["keyLength"], fields["iterations"], salt)
	if err != nil {
		return "", err
	}
	if len(iv) != aes.BlockSize {
		return "", errors.New("initialization vector must be 16 bytes")
	}
	password, ok := decryptCBC(block, iv, data)
	switch {
	case !ok || !utf8.Valid(password):
		//lint:ignore ST1005 This is Kafka's message.
		return "", errors.New("Password could not be decoded")
	case strconv.Itoa(javaLength(string(password))) != fields["passwordLength"]:
		//lint:ignore ST1005 This is Kafka's message.
		return "", errors.New("Password could not be decoded, sanity check of length failed")
	}
	return string(password), nil
}

// newCipher derives an AES key from the secret and salt. The parameters may come from a znode, so
// the iteration count is capped to keep bad data from stalling the broker.
func (p *PasswordEncoder) newCipher(
	factory, algorithm, length, iterations string, salt []byte,
) (cipher.Block, error) {
	switch {
	case factory != keyFactory:
		return nil, fmt.Errorf("unsupported key factory %q (want %s)", factory, keyFactory)
	case algorithm != aesCBC:
		return nil, fmt.Errorf("unsupported cipher %q (want %s)", algorithm, aesCBC)
	}
	n, ok := configdef.ToInt(iterations)
	if !ok || n < 1 || n > 1_000_000 {
		return nil, fmt.Errorf("%q iterations: want 1 to 1000000", iterations)
	}
	bits, ok := configdef.ToInt(length)
	if !ok || bits%64 != 0 || bits < 128 || bits > 256 {
		return nil, fmt.Errorf("invalid key length %q (want 128, 192 or 256)", length)
	}
	key, err := pbkdf2.Key(sha512.New, p.secret, salt, int(n), int(bits/8))
	if err != nil {
		return nil, err
	}
	return aes.NewCipher(key)
}

// encryptCBC adds PKCS #5 padding to plaintext and encrypts it in CBC mode.
func encryptCBC(block cipher.Block, iv []byte, plaintext string) []byte {
	n := aes.BlockSize - len(plaintext)%aes.BlockSize
	data := append([]byte(plaintext), padding(n)...)
	cipher.NewCBCEncrypter(block, iv).CryptBlocks(data, data)
	return data
}

// decryptCBC reverses encryptCBC. It returns false if the length or padding is invalid. Bad padding
// usually means that the key is wrong.
func decryptCBC(block cipher.Block, iv, ciphertext []byte) ([]byte, bool) {
	if len(ciphertext) == 0 || len(ciphertext)%aes.BlockSize != 0 {
		return nil, false
	}
	data := make([]byte, len(ciphertext))
	cipher.NewCBCDecrypter(block, iv).CryptBlocks(data, ciphertext)
	n := int(data[len(data)-1])
	if n < 1 || n > aes.BlockSize {
		return nil, false
	}
	return bytes.CutSuffix(data, padding(n))
}

func padding(n int) []byte { return bytes.Repeat([]byte{byte(n)}, n) }

// decodeBase64 decodes standard base64. Like Java, and unlike Go, it rejects line breaks.
func decodeBase64(s string) ([]byte, error) {
	data, err := base64.StdEncoding.DecodeString(s)
	if err != nil || strings.ContainsAny(s, "\r\n") {
		return nil, fmt.Errorf("%q is not base64", s)
	}
	return data, nil
}

// javaLength returns the length of s in UTF-16 code units, like Java's String.length.
func javaLength(s string) int { return len(utf16.Encode([]rune(s))) }

// EncodeAll returns a copy of config with its passwords encrypted. Passwords are allowed only in
// per-broker configs. It mirrors DynamicBrokerConfig.toPersistentProps.
func (p *PasswordEncoder) EncodeAll(config map[string]string, perBroker bool) (map[string]string, error) {
	out := map[string]string{}
	for _, key := range slices.Sorted(maps.Keys(config)) {
		out[key] = config[key]
		if !IsPassword(key) {
			continue
		}
		if !perBroker {
			//lint:ignore ST1005 This is Kafka's message.
			return nil, errors.New("Password config can be defined only at broker level")
		}
		text, err := p.Encode(config[key])
		if err != nil {
			return nil, err
		}
		out[key] = text
	}
	return out, nil
}

// Reencode rotates the secret: it decrypts each password with p and encrypts it with next.
// Passwords that p cannot decrypt are left unchanged. found reports whether config contains any
// password. It mirrors DynamicBrokerConfig.maybeReEncodePasswords.
func (p *PasswordEncoder) Reencode(
	config map[string]string, next *PasswordEncoder,
) (out map[string]string, found bool, err error) {
	out = map[string]string{}
	for _, key := range slices.Sorted(maps.Keys(config)) {
		out[key] = config[key]
		if !IsPassword(key) {
			continue
		}
		found = true
		if password, err := p.Decode(config[key]); err == nil {
			if out[key], err = next.Encode(password); err != nil {
				return nil, false, err
			}
		}
	}
	return out, found, nil
}
